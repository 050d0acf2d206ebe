package dev.fileswarm.agent.platform.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.PausedWriter;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.usage.FileUsage.Answer;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnEveryPlatform
@Needs(Ability.POSIX_PROGRAMS)
class FileUsageTest {
    @TempDir
    Path folder;

    private final Platform platform;
    private final List<Process> processes = new ArrayList<>();

    FileUsageTest(Platform platform) {
        this.platform = platform;
    }

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (Process process : processes) process.destroyForcibly().waitFor();
    }

    @Test
    void a_file_is_open_for_writing_only_while_another_process_writes_it() throws IOException {
        Path written = file("written");
        Path read = file("read");
        Path namesake = file("elsewhere/written");
        start(new ProcessBuilder("sleep", "600").redirectInput(read.toFile()));

        try (PausedWriter _ = new PausedWriter(written)) {
            FileUsage usage = usage();
            assertThat(usage.isOpenForWriting(written)).isEqualTo(Answer.YES);
            assertThat(List.of(read, namesake, folder.resolve("missing")))
                    .allSatisfy(
                            other -> assertThat(usage.isOpenForWriting(other)).isEqualTo(Answer.NO));
            assertThat(usage.problem()).isEmpty();
        }
        assertThat(usage().isOpenForWriting(written)).isEqualTo(Answer.NO);
    }

    /** A child that another test is just starting shares the descriptor for a moment. */
    @Test
    void this_process_is_neither_a_writer_nor_a_user() throws IOException {
        Path own = file("v1/own");
        try (FileChannel _ = FileChannel.open(own, StandardOpenOption.WRITE)) {
            await().until(() -> usage().isOpenForWriting(own) == Answer.NO);
            await().until(() -> usage().useOf(own.getParent()).answer() == Answer.NO);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-n", "two\nlines", "a\\nb ^A\u0001\\\t", "$(x) 'y'", "日本語"})
    void any_name_is_found(String name) throws IOException {
        Path file = file(name + "/" + name);
        Path idle = file(name + "2/" + name);

        try (PausedWriter _ = new PausedWriter(file)) {
            FileUsage usage = usage();
            assertThat(usage.isOpenForWriting(file)).isEqualTo(Answer.YES);
            assertThat(usage.useOf(file.getParent()).answer()).isEqualTo(Answer.YES);
            assertThat(usage.isOpenForWriting(idle)).isEqualTo(Answer.NO);
            assertThat(usage.useOf(idle.getParent()).answer()).isEqualTo(Answer.NO);

            FileUsage told = usage();
            told.expect(Stream.of(file, idle, folder.resolve("missing")));
            assertThat(told.isOpenForWriting(file)).isEqualTo(Answer.YES);
            assertThat(told.isOpenForWriting(idle)).isEqualTo(Answer.NO);
        }
    }

    @Test
    void a_writable_mapping_is_found_and_is_never_denied() throws IOException {
        Path file = file("mapped");
        try (Arena arena = Arena.ofConfined()) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                assertThat(usage().isMappedForWriting(file)).isEqualTo(Answer.NO);
                channel.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena);
                assertThat(usage().isMappedForWriting(file)).isEqualTo(Answer.YES);
            }
            FileUsage usage = usage();
            assertThat(usage.isMappedForWriting(file)).isEqualTo(ifMappingsAreKnown(Answer.YES));
            assertThat(usage.hasMappingOf((long) Files.getAttribute(file, "unix:ino")))
                    .isTrue();
        }
        assertThat(usage().isMappedForWriting(file)).isEqualTo(Answer.NO);
    }

    @Test
    void a_mapping_for_reading_is_not_taken_for_a_writer() throws IOException {
        Path file = file("weights");
        try (Arena arena = Arena.ofConfined();
                FileChannel channel = FileChannel.open(file)) {
            channel.map(FileChannel.MapMode.READ_ONLY, 0, 1, arena);

            assertThat(usage().isMappedForWriting(file)).isEqualTo(ifMappingsAreKnown(Answer.NO));
        }
    }

    @Test
    void a_folder_is_used_by_a_process_that_works_in_it_reads_in_it_or_was_given_a_path_in_it() throws IOException {
        Process worker = start(new ProcessBuilder("sleep", "600")
                .directory(file("v10/a").getParent().toFile()));
        Process reader = start(new ProcessBuilder("sleep", "600")
                .redirectInput(file("v2/lib/a").toFile()));
        Process told = start(new ProcessBuilder(
                "sh", "-c", "read line", file("v3/a").toRealPath().toString()));
        Path link = Files.createSymbolicLink(folder.resolve("current"), Path.of("v2"));

        file("v1/a");
        FileUsage usage = usage();
        assertThat(usage.useOf(folder.resolve("v10")).reasonToKeep())
                .contains("process " + worker.pid() + " (sleep) uses it");
        assertThat(usage.useOf(link).reasonToKeep()).contains("process " + reader.pid() + " (sleep) uses it");
        assertThat(usage.useOf(folder.resolve("v3")).description()).startsWith("process " + told.pid() + " (");
        assertThat(usage.useOf(folder.resolve("v1")).reasonToKeep()).isEmpty();
        assertThat(usage.useOf(folder.resolve("missing")).reasonToKeep()).isEmpty();
    }

    private FileUsage usage() {
        return FileUsage.of(platform);
    }

    private Answer ifMappingsAreKnown(Answer answer) {
        return platform.has(Ability.MAPPED_FILES) ? answer : Answer.UNKNOWN;
    }

    private Process start(ProcessBuilder builder) throws IOException {
        processes.add(builder.start());
        return processes.getLast();
    }

    private Path file(String path) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "text");
    }
}
