package dev.fileswarm.tracker.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class AgentArchivesTest {
    private static final FileTime BUILT = FileTime.from(Instant.parse("2026-01-02T03:04:05Z"));

    @TempDir
    Path folder;

    private Path given;
    private Path jar;

    @BeforeEach
    void createPackage() throws IOException {
        given = Files.createDirectory(folder.resolve("given"));
        Path lib = Files.createDirectories(folder.resolve("package/lib"));
        jar = Files.setLastModifiedTime(Files.writeString(lib.resolve("agent.jar"), "agent"), BUILT);
        Files.writeString(lib.resolve("tracker.jar"), "tracker");
        Files.writeString(lib.resolve("agent-files.txt"), "lib/agent.jar\n");
        Files.writeString(lib.resolve("package.properties"), "version=0.9.0\nplatform=linux-x86_64\n");
    }

    private AgentArchives archives(String cache) {
        StandardEnvironment environment = new StandardEnvironment();
        Map<String, Object> properties = Map.of(
                AgentArchives.FOLDER_PROPERTY, given.toString(),
                AgentArchives.PACKAGE_PROPERTY, folder.resolve("package").toString(),
                AgentArchives.CACHE_PROPERTY, folder.resolve(cache).toString());
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        return new AgentArchives(environment);
    }

    private Path packed(String cache) throws IOException {
        return archives(cache).newest().getFirst().source().file();
    }

    @Test
    void the_highest_version_for_each_processor_is_offered() throws IOException {
        for (String name : new String[] {
            "fileswarm-agent-0.9.0-linux-aarch64.tar.gz",
            "fileswarm-agent-0.10.0-linux-aarch64.tar.gz",
            "fileswarm-agent-0.8.0-linux-x86_64.tar.gz",
            "fileswarm-1.0.0-linux-x86_64.tar.gz",
            "fileswarm-agent-1.0.0-linux-$(id).tar.gz"
        }) {
            Files.createFile(given.resolve(name));
        }

        assertThat(archives("cache").newest())
                .extracting(Archive::name)
                .containsExactly(
                        "fileswarm-agent-0.10.0-linux-aarch64.tar.gz", "fileswarm-agent-0.9.0-linux-x86_64.tar.gz");
    }

    @Test
    void the_packed_agent_has_the_listed_files_with_their_times() throws IOException {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(packed("cache"))))) {
            TarArchiveEntry entry = tar.getNextEntry();
            assertThat(entry.getName()).isEqualTo("fileswarm-agent-0.9.0-linux-x86_64/lib/agent.jar");
            assertThat(entry.getLastModifiedTime()).isEqualTo(BUILT);
            assertThat(tar.getNextEntry()).isNull();
        }
    }

    @Test
    void two_trackers_pack_the_same_bytes() throws IOException {
        assertThat(packed("one")).hasSameBinaryContentAs(packed("two"));
    }

    @Test
    void the_archive_is_kept_until_the_package_changes() throws IOException {
        Path first = Files.setLastModifiedTime(packed("cache"), BUILT);
        assertThat(Files.getLastModifiedTime(packed("cache"))).isEqualTo(BUILT);

        Files.writeString(jar, "a newer agent");

        assertThat(packed("cache")).exists();
        assertThat(first).doesNotExist();
    }

    @Test
    void a_package_without_a_runtime_offers_nothing() throws IOException {
        Files.delete(folder.resolve("package/lib/agent-files.txt"));

        assertThat(archives("cache").isAvailable()).isFalse();
    }

    @Test
    void a_tracker_without_archives_names_the_option() {
        String detail = TestTracker.shared().api().get("/install.sh").is(404).text("detail");

        assertThat(detail).contains("--agent-archives");
    }
}
