package dev.fileswarm.agent.fleet.subscription.folder;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.attachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus.Leftover;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions on disks that are missing or full, and old versions that cannot simply be deleted. */
@Tag("slow")
@Tag("rollouts")
class SubscriberDisksTest extends SubscriberFixture {
    private interface Filling {
        void run() throws IOException;
    }

    @ParameterizedTest
    @ValueSource(strings = {APP, "anna/*"})
    void an_empty_mount_point_stays_empty_until_the_disk_returns(String pattern) throws Exception {
        ben().subscribe(Subscription.of(pattern, into.toString()));
        rollOut("one");
        agents.agent("ben").limit(new Limits(null, 500_000L));
        Files.write(source.resolve("extra"), TestTree.randomBytes(2, 4 << 20));
        push("two");
        tracker.release(APP);
        await(status -> status.progress().state() == State.DOWNLOADING
                && status.progress().bytesDone() > WEIGHTS_BYTES);
        agents.stop("ben");
        Path disk = Files.move(into, folder.resolve("disk"));
        Files.createDirectory(into);

        agents.agent("ben").goOn();

        TestAgent.until(
                "the report",
                () -> String.valueOf(tracker.lastReport().get("reason")).contains("has lost its state"));
        assertThat(ben().list().getFirst().progress().state()).isEqualTo(State.WAITING);
        assertThat(into).isEmptyDirectory();

        Files.move(disk, into, StandardCopyOption.ATOMIC_MOVE);
        await(State.LIVE, 2);
    }

    @Test
    void a_mount_point_stays_empty_if_its_disk_goes_in_the_middle_of_a_pass() throws Exception {
        replaceFolderAfterTheFirstSwitch(Files.createDirectory(folder.resolve("empty")));

        await(status -> String.valueOf(status.progress().reason()).contains("has lost its state"));
        assertThat(into).isEmptyDirectory();
    }

    @Test
    void a_folder_that_is_set_up_anew_in_the_middle_of_a_pass_is_filled_again() throws Exception {
        replaceFolderAfterTheFirstSwitch(
                Files.createDirectories(folder.resolve("new/.fileswarm")).getParent());

        await(State.LIVE, 1);
        assertThat(current()).isEqualTo("one");
    }

    /** The follower's own thread writes the line, before it checks the version. */
    private void replaceFolderAfterTheFirstSwitch(Path replacement) throws Exception {
        FutureTask<Path> replacing = new FutureTask<>(() -> {
            Files.move(into, folder.resolve("disk"));
            return Files.move(replacement, into);
        });
        subscribe(2, null);
        agents.running("ben").onLine = line -> {
            if (line.contains("is live")) replacing.run();
        };
        push("one");
        tracker.release(APP);
        replacing.get(1, TimeUnit.MINUTES);
    }

    @Test
    void a_rollback_and_its_hook_work_on_a_full_disk() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(into), 8 << 10)) {
            rollBackAfter(() -> SmallDisk.fill(into.resolve("filler")));
        }
    }

    @Test
    void a_rollback_works_when_the_home_is_on_the_full_disk_too() throws Exception {
        Path home = Files.createDirectories(agents.home("ben"));
        try (SmallDisk _ = SmallDisk.mount(home, 16 << 10)) {
            into = home.resolve("srv");
            rollBackAfter(() -> SmallDisk.fill(home.resolve("filler")));
        }
    }

    @Test
    void an_attachable_folder_is_pinned_to_a_kept_version_on_a_full_disk() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(into), 8 << 10)) {
            subscribe(2, null);
            rollOut("one");
            ben().subscribe(attachable(Subscription.of(APP, into.toString())));
            rollOut("two");
            SmallDisk.fill(into.resolve("filler"));

            ben().subscribe(attachable(Subscription.of(APP + ":v1", into.toString())));

            await(State.LIVE, 1);
            agents.stop("ben");
        }
    }

    @Test
    void a_rollback_works_without_free_inodes() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(into), 8 << 10, 100)) {
            rollBackAfter(() -> assertThatThrownBy(() -> {
                        while (true) Files.createTempFile(into, "log", "");
                    })
                    .hasMessageContaining("No space left"));
        }
    }

    private void rollBackAfter(Filling fillDisk) throws Exception {
        try {
            subscribe(2, "echo restarting");
            rollOut("one");
            rollOut("two");
            fillDisk.run();

            agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
            tracker.release(APP);

            await(State.LIVE, 1);
            assertThat(current()).isEqualTo("one");
        } finally {
            agents.stop("ben");
        }
    }

    @Test
    void a_version_that_a_process_uses_is_spared_until_that_ends() throws Exception {
        subscribe(1, null);
        rollOut("one");
        Process program = new ProcessBuilder("sleep", "600")
                .directory(into.resolve("current/lib").toFile())
                .start();
        try {
            rollOut("two");

            assertThat(await(status -> !status.leftovers().isEmpty()).leftovers())
                    .containsExactly(new Leftover(
                            version(1).toString(),
                            WEIGHTS_BYTES + 7,
                            true,
                            "process " + program.pid() + " (sleep) uses it"));
        } finally {
            program.destroyForcibly().waitFor();
        }
        subscribe(1, null);
        awaitVersions("v2");
        await(status -> status.leftovers().isEmpty());
    }

    /** Only an account other than root is hindered by the modes. */
    @Test
    void versions_that_a_hook_has_made_read_only_are_restored_and_removed() throws Exception {
        String hook = "chmod +x current/lib/code; chmod -R a-w current/";
        subscribe(1, hook);
        rollOut("one");
        assertThat(version(1).resolve("lib").toFile().setWritable(true)).isTrue();
        Files.delete(version(1).resolve("lib/code"));
        assertThat(version(1).resolve("lib").toFile().setWritable(false)).isTrue();
        subscribe(1, hook);
        await(State.LIVE, 1);
        assertThat(Files.getPosixFilePermissions(version(1).resolve("lib")))
                .doesNotContain(PosixFilePermission.OWNER_WRITE);

        rollOut("two");
        rollOut("three");

        awaitVersions("v3");
    }

    @Test
    void a_version_that_cannot_be_removed_is_named() throws Exception {
        Files.createDirectory(source.resolve("data"));
        subscribe(1, null);
        rollOut("one");
        try (SmallDisk _ = SmallDisk.mount(version(1).resolve("data"), 64)) {
            rollOut("two");

            Leftover left =
                    await(status -> !status.leftovers().isEmpty()).leftovers().getFirst();
            assertThat(left.folder()).isEqualTo(version(1).toString());
            assertThat(left.reason()).startsWith("it cannot be removed");
        }
    }
}
