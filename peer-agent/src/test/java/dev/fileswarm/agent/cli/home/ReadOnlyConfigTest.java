package dev.fileswarm.agent.cli.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code config.toml} as a ConfigMap or configuration management provides it. */
@Needs(Ability.FILE_MODES)
class ReadOnlyConfigTest {
    @TempDir
    Path folder;

    private CommandLineRunner fileswarm;
    private Home home;

    @BeforeEach
    void createHome() throws IOException {
        fileswarm = new CommandLineRunner(folder);
        home = new Home(Files.createDirectories(fileswarm.home()), null);
    }

    @Test
    void a_machine_joins_and_leaves_without_changing_the_file() throws IOException {
        provide("site = 'berlin'");
        try (FakeTracker tracker = FakeTracker.start()) {
            assertThat(fileswarm.run("join", tracker.url(), "--name", "anna").status())
                    .isZero();

            assertThat(home.file(HomeFile.CONFIG)).hasContent("site = 'berlin'");
            provide("site = 'paris'");
            assertThat(fileswarm.run("who").out()).contains("anna (you)");
            assertThat(fileswarm.run("doctor").out()).doesNotContain("read by others");
            assertThat(fileswarm.run("deregister").status()).isZero();
            assertThat(config().name()).isEmpty();
        }
    }

    @Test
    void a_change_holds_until_the_file_changes_that_setting() throws IOException {
        provide("site = 'berlin'\njoin-secret = 'first'");
        config().set(Map.of("site", "rome", "tcp-port", 7000));
        config().remove(Set.of("join-secret"));
        assertThat(config().site()).contains("rome");
        assertThat(config().text("join-secret")).isEmpty();

        provide("site = 'paris'\njoin-secret = 'second'");

        assertThat(config().site()).contains("paris");
        assertThat(config().text("join-secret")).contains("second");
        assertThat(config().port("tcp-port")).contains(7000);
    }

    @Test
    void a_file_that_becomes_writable_takes_over_the_changes() throws IOException {
        provide("");
        config().set(Map.of("name", "anna", "site", "rome"));
        Files.setPosixFilePermissions(home.file(HomeFile.CONFIG), PosixFilePermissions.fromString("rw-------"));

        config().remove(Set.of("site"));

        assertThat(home.file(HomeFile.CONFIG)).hasContent("name = \"anna\"");
        assertThat(config().site()).isEmpty();
    }

    private Config config() {
        return Config.read(home, folder);
    }

    private void provide(String text) throws IOException {
        Files.deleteIfExists(home.file(HomeFile.CONFIG));
        Files.setPosixFilePermissions(
                Files.writeString(home.file(HomeFile.CONFIG), text), PosixFilePermissions.fromString("r--r--r--"));
    }
}
