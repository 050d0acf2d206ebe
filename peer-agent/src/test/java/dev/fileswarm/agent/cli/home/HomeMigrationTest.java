package dev.fileswarm.agent.cli.home;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.app.migration.HomeFormat;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What commands and agents do with a home of another format. */
class HomeMigrationTest {
    @TempDir
    Path folder;

    private AgentHomes homes;
    private CommandLineRunner anna;

    @BeforeEach
    void register() throws IOException {
        homes = new AgentHomes(folder);
        anna = homes.registered("anna");
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_later_format_is_refused_and_nothing_changes() throws IOException {
        Files.writeString(HomeFile.FORMAT.in(anna.home()), "900\n");
        List<String> before = filesOf(anna.home());

        for (String command : List.of(
                "peer",
                "shares",
                "downloads",
                "subscriptions",
                "status",
                "list",
                "setdir .",
                "logout",
                "register ben",
                "push . all",
                "get ben/app",
                "subscribe ben/app --into srv")) {
            var ran = anna.run((command + " --json").split(" "));

            assertThat(ran.status()).as(command).isEqualTo(1);
            assertThat(ran.out() + ran.err()).as(command).contains("home-too-new", "900", "upgrade Fileswarm");
        }
        assertThat(filesOf(anna.home())).isEqualTo(before);
        succeed(anna, "help");
        succeed(anna, "--as", "ben", "register", "ben");
    }

    @Test
    void a_command_leaves_a_home_without_a_store_to_its_first_agent() throws Exception {
        succeed(anna, "shares");
        assertThat(HomeFile.FORMAT.in(anna.home())).doesNotExist();

        homes.start(anna, "anna");
        assertThat(HomeFormat.isOutdated(anna.home())).isFalse();
    }

    @Test
    void a_command_migrates_only_while_no_agent_has_the_lock() throws Exception {
        Catalogue.open(HomeFile.STORE.in(anna.home())).close();

        try (HomeLock _ = HomeLock.tryLock(HomeFile.AGENT_LOCK.in(anna.home())).orElseThrow()) {
            succeed(anna, "paths");
            assertThat(HomeFile.FORMAT.in(anna.home())).doesNotExist();
        }
        succeed(anna, "paths");
        assertThat(HomeFormat.isOutdated(anna.home())).isFalse();
    }

    @Test
    void a_command_reads_an_old_home_on_a_read_only_disk() throws Exception {
        Path home = Files.createDirectory(folder.resolve("old"));
        try (SmallDisk disk = SmallDisk.mount(home, 1024)) {
            Catalogue.open(HomeFile.STORE.in(home)).close();
            Files.writeString(HomeFile.SUBSCRIPTIONS.in(home), """
                    {"format":3,"subscriptions":[],"pins":[{"reference":"ben/app:v2","folder":"/srv/app","keep":3,
                    "maxBytes":null,"onUpdate":null,"hookTimeoutSeconds":60,"outsideLinks":false}]}""");
            disk.makeReadOnly();

            var ran = anna.run("--home", home.toString(), "subscriptions");

            assertThat(ran.out()).as(ran.err()).contains("ben/app:v2");
        }
    }

    private static List<String> filesOf(Path home) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
