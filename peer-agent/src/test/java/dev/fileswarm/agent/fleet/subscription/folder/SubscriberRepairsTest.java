package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.peer.transfer.LoggedWarnings;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a subscription does about files that were deleted, edited or protected on its machine. */
@Tag("slow")
@Tag("rollouts")
@Order(1) // among the longest classes, so it starts first
class SubscriberRepairsTest extends SubscriberFixture {
    @Test
    void deleted_entries_are_restored_at_a_retry_a_subscribe_and_a_start_without_running_the_hook() throws Exception {
        Files.writeString(source.resolve("lib/odd [name]*"), "odd");
        Files.createFile(source.resolve("lib/empty"));
        subscribe(2, HOOK);
        rollOut("one");

        Files.delete(into.resolve("current/weights"));
        tracker.assign(APP, "released", 1, true);
        TestAgent.until(
                "the retry",
                () -> List.of("live", 1)
                        .equals(Stream.of("state", "attempt")
                                .map(tracker.lastReport()::get)
                                .toList()));
        assertThat(TestTree.describe(version(1))).isEqualTo(TestTree.describe(source));

        Folders.deleteRecursively(version(1).resolve("lib"));
        subscribe(2, HOOK);
        await(State.LIVE, 1);
        assertThat(TestTree.describe(version(1))).isEqualTo(TestTree.describe(source));

        Files.delete(into.resolve("current/link"));
        restartBen();
        await(State.LIVE, 1);
        assertThat(TestTree.describe(version(1))).isEqualTo(TestTree.describe(source));
        assertThat(hookRuns()).containsExactly("v1");
    }

    @Test
    void a_file_that_is_damaged_under_its_recorded_mtime_does_not_block_an_update() throws Exception {
        subscribe(2, null);
        rollOut("one");
        Path code = into.resolve("current/lib/code");
        FileTime recorded = Files.getLastModifiedTime(code);
        edit(code, "c0de");
        Files.setLastModifiedTime(code, recorded);

        rollOut("two");

        assertThat(TestTree.describe(version(2))).isEqualTo(TestTree.describe(source));
        assertThat(version(1).resolve("lib/code")).hasContent("c0de");
    }

    @Test
    void any_other_disk_failure_does_not_make_an_update_give_up_hard_links() throws Exception {
        subscribe(2, null);
        rollOut("one");
        String staging = ".v2." + push("two").body().toString().substring(0, 8) + ".tree.part";
        Files.createDirectories(version(2).resolveSibling(staging).resolve("selection")); // must be a file

        try (var warnings =
                new LoggedWarnings(Class.forName("dev.fileswarm.agent.fleet.subscription.folder.VersionStore"))) {
            tracker.release(APP);
            await(status -> status.toString().contains("check the disk"));

            assertThat(warnings.about(into.toString())).isEmpty();
        }
    }

    @Test
    void a_deleted_file_is_restored_without_any_command() throws Exception {
        subscribe(2, null);
        rollOut("one");
        Path file = into.resolve("current/weights");
        try (WatchService watcher = into.getFileSystem().newWatchService()) {
            version(1).register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
            Files.delete(file);

            assertThat(watcher.poll(2, TimeUnit.MINUTES)).isNotNull();
        }
        assertThat(file).hasSameBinaryContentAs(source.resolve("weights"));
    }

    @Test
    void an_edited_file_of_a_wildcard_stays_and_ends_live_until_it_is_moved_away() throws Exception {
        Subscription all = Subscription.of("anna/*", into.toString());
        ben().subscribe(all);
        rollOut("one");
        Path current = into.resolve("app/current");
        edit(current.resolve("name"), "");
        Files.delete(current.resolve("lib/code"));
        Files.setLastModifiedTime(current.resolve("weights"), FileTime.fromMillis(0));
        Files.writeString(current.resolve("added"), "mine");

        ben().subscribe(all);

        assertThat(await(State.FAILED, 1).progress().reason())
                .startsWith("edited on this machine: \"name\" in " + current);
        assertThat(current.resolve("name")).isEmptyFile();
        assertThat(current.resolve("lib/code")).hasContent("code");

        Files.delete(current.resolve("name"));
        ben().subscribe(all);
        await(State.LIVE, 1);
        assertThat(current.resolve("name")).hasContent("one");
    }

    @Test
    void without_a_source_a_file_comes_from_a_kept_version_or_is_named() throws Exception {
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
        agents.stop("anna");
        Files.delete(version(2).resolve("weights"));
        subscribe(2, null);
        await(State.LIVE, 2);
        assertThat(Files.isSameFile(version(1).resolve("weights"), version(2).resolve("weights")))
                .isTrue();

        Files.delete(version(2).resolve("name"));
        subscribe(2, null);
        SubscriberProgress first =
                await(status -> status.progress().reason() != null).progress();
        assertThat(first.reason()).startsWith("v2 lacks \"name\"");
        assertThat(await(State.WAITING, 2).progress().reason()).isEqualTo(first.reason());
    }

    @Test
    void a_rollback_takes_an_edited_shared_file_from_the_version_that_is_served_and_keeps_the_edit() throws Exception {
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
        edit(into.resolve("current/lib/code"), "mine");

        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.release(APP);

        await(State.LIVE, 1);
        assertThat(into.resolve("current/lib/code")).hasContent("code");
        assertThat(version(2).resolve("lib/code")).hasContent("mine");
        try (Stream<Path> aside = Files.list(into.resolve(".fileswarm/edited"))) {
            assertThat(aside.toList().getFirst().resolve("lib/code")).hasContent("mine");
        }
    }

    @Test
    void the_former_version_is_restored_while_the_last_one_has_failed() throws Exception {
        subscribe(2, HOOK);
        rollOut("one");
        Files.createFile(source.resolve("broken"));
        push("two");
        tracker.release(APP);
        await(State.FAILED, 2);
        agents.stop("ben");
        Files.delete(version(1).resolve("weights"));
        Files.delete(into.resolve("current"));

        agents.agent("ben").goOn();

        TestAgent.until("the file", () -> Files.exists(into.resolve("current/weights")));
    }

    @Test
    void a_new_home_checks_the_version_that_it_takes_over() throws Exception {
        subscribe(2, null);
        rollOut("one");
        agents.stop("ben");
        edit(version(1).resolve("name"), "ONE");
        var carla = agents.agent("carla").subscriptions();

        carla.subscribe(Subscription.of(APP, into.toString()));
        TestAgent.until("the edit", () -> carla.list().getFirst().progress().state() == State.FAILED);
        assertThat(current()).isEqualTo("ONE");

        Files.delete(version(1).resolve("name"));
        carla.subscribe(Subscription.of(APP, into.toString()));
        TestAgent.until("v1", () -> carla.list().getFirst().progress().state() == State.LIVE);
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void a_deleted_single_file_is_restored() throws Exception {
        subscribe(2, HOOK);
        agents.push(source.resolve("weights"), "app");
        tracker.release(APP);
        await(State.LIVE, 1);
        Files.delete(into.resolve("current/weights"));

        subscribe(2, HOOK);

        await(State.LIVE, 1);
        assertThat(into.resolve("current/weights")).hasSameBinaryContentAs(source.resolve("weights"));
        assertThat(hookRuns()).containsExactly("v1");
    }

    @Test
    void tightened_modes_pass_to_the_next_version_even_if_it_is_staged_already() throws Exception {
        subscribe(2, null);
        rollOut("one");
        Files.setPosixFilePermissions(into.resolve("current/name"), PosixFilePermissions.fromString("r--------"));
        assertThat(source.resolve("name").toFile().setExecutable(true)).isTrue();
        push("two");
        tracker.assign(APP, "canary", 0, false);
        await(State.STAGED, 2);
        assertThat(modeOf(version(2).resolve("name"))).isEqualTo("r-x------");
        for (Path tightened : List.of(version(1), version(1).resolve("lib")))
            Files.setPosixFilePermissions(tightened, PosixFilePermissions.fromString("rwx------"));

        tracker.release(APP);

        await(State.LIVE, 2);
        assertThat(List.of(modeOf(version(2)), modeOf(version(2).resolve("lib"))))
                .containsOnly("rwx------");
    }

    private static String modeOf(Path path) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
