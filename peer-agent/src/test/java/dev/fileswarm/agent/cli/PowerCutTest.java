package dev.fileswarm.agent.cli;

import static dev.fileswarm.agent.cli.AgentHomes.succeed;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.store.DiskSyncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Once a command has changed a record, a power cut cannot bring back the former file. */
@NullMarked
@Tag("slow")
@Tag("downloads")
@Timeout(60)
class PowerCutTest {
    @TempDir
    Path folder;

    private AgentHomes homes;

    @BeforeEach
    void startTracker() throws IOException {
        homes = new AgentHomes(folder);
    }

    @AfterEach
    void stop() throws InterruptedException {
        homes.stop();
    }

    @Test
    void a_subscription_is_durable() throws Exception {
        CommandLineRunner anna = homes.online("anna");
        Path app = Files.writeString(folder.resolve("app"), "one");
        succeed(anna, "push", app.toString(), "app");

        DiskSyncs syncs = DiskSyncs.during(folder, () -> succeed(anna, "subscribe", "anna/app", "--into", "srv"));

        syncs.assertDurable(HomeFile.SUBSCRIPTIONS.in(anna.home()));
    }

    @Test
    void a_setting_is_durable() throws Exception {
        CommandLineRunner anna = homes.registered("anna");
        Path shared = Files.createDirectory(folder.resolve("shared"));

        DiskSyncs.during(folder, () -> succeed(anna, "setdir", shared.toString()))
                .assertDurable(HomeFile.CONFIG.in(anna.home()));
    }

    @Test
    void a_new_key_and_its_session_are_durable() throws Exception {
        CommandLineRunner anna = newHome();

        DiskSyncs syncs = DiskSyncs.during(folder, () -> succeed(anna, "register", "anna"));

        syncs.assertDurable(HomeFile.KEY.in(anna.home()));
        syncs.assertDurable(HomeFile.SESSION.in(anna.home()));
        syncs.assertDurable(HomeFile.CLUSTER.in(anna.home()));
    }

    @Test
    void a_restored_key_is_durable() throws Exception {
        String key = HomeFile.KEY.in(homes.registered("anna").home()).toString();
        CommandLineRunner moved = newHome();

        DiskSyncs.during(folder, () -> succeed(moved, "join", homes.tracker().url(), "--name", "anna", "--key", key))
                .assertDurable(HomeFile.KEY.in(moved.home()));
    }

    private CommandLineRunner newHome() throws IOException {
        return new CommandLineRunner(Files.createDirectory(folder.resolve("new")))
                .with("FILESWARM_TRACKER", homes.tracker().url());
    }
}
