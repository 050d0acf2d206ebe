package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a subscription keeps on disk. */
@Tag("slow")
@Tag("rollouts")
@Order(1) // among the longest classes, so it starts first
class SubscribedVersionsTest extends SubscriberFixture {
    @Test
    void a_publisher_that_hears_of_its_version_before_its_push_ends_takes_it_from_its_own_files() throws Exception {
        push("one");
        agents.agent("anna")
                .subscriptions()
                .subscribe(Subscription.of(APP, into.toString(), StorageOptions.DEFAULT, WorkloadOptions.NONE));
        agents.tracker.intercept(this::assignV2BeforeAnswering);

        push("two");

        TestAgent.until("the switch", () -> Files.exists(into.resolve("current")));
        assertThat(current()).isEqualTo("two");
    }

    /** Answers as usual, but late if the request has moved the tag to v2. */
    private MockResponse assignV2BeforeAnswering(RecordedRequest request) {
        agents.tracker.intercept(_ -> null);
        MockResponse answer = agents.tracker.dispatch(request);
        if (agents.tracker.artifacts.lastMove("anna", "app", "latest").version().number() == 1) {
            agents.tracker.intercept(this::assignV2BeforeAnswering);
            return answer;
        }
        tracker.release(APP);
        return answer.newBuilder().headersDelay(2, TimeUnit.SECONDS).build();
    }

    @Test
    void a_folder_whose_first_switch_was_interrupted_is_not_called_empty_while_the_tracker_is_down() throws Exception {
        subscribe(2, "echo started >>../runs; sleep 60");
        Subscription subscription = ben().list().getFirst().subscription();
        assertThat(agents.agent("ben").subscriptions().statuses().awaitWhyEmpty(subscription))
                .isPresent();
        push("one");
        tracker.release(APP);
        TestAgent.until("the hook's start", () -> !hookRuns().isEmpty());

        agents.tracker.away(true);
        restartBen();

        assertThat(agents.agent("ben").subscriptions().statuses().awaitWhyEmpty(subscription))
                .isEmpty();
    }

    @Test
    void a_subscriber_that_is_left_out_of_the_readers_is_not_told_that_nothing_was_pushed() throws Exception {
        subscribe(2, null);
        rollOut("one");

        tracker.hide(APP);
        restartBen();

        SubscriptionStatus status =
                await(one -> String.valueOf(one.progress().reason()).contains("not a reader of anna/app"));
        assertThat(status.progress().state()).isEqualTo(State.WAITING);
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void current_follows_the_tag_and_unchanged_files_are_read_only_hard_links() throws Exception {
        subscribe(2, null);
        assertThat(ben().list().getFirst().progress().reason()).isEqualTo("nothing has been pushed to this tag");
        rollOut("one");
        rollOut("two");

        assertThat(Files.readSymbolicLink(into.resolve("current"))).hasToString("versions/v2");
        assertThat(TestTree.describe(version(2))).isEqualTo(TestTree.describe(source));
        assertThat(version(1).resolve("name")).hasContent("one");
        assertThat(Files.isSameFile(version(1).resolve("weights"), version(2).resolve("weights")))
                .isTrue();
        assertThat(Files.isSameFile(source.resolve("weights"), version(2).resolve("weights")))
                .isFalse();
        assertThat(Files.getPosixFilePermissions(version(2).resolve("name")))
                .doesNotContain(PosixFilePermission.OWNER_WRITE);
        assertThat(await(State.LIVE, 2).progress().bytesReceived()).isBetween(1L, 50_000L);
        TestAgent.until(
                "the report",
                () -> "live".equals(tracker.lastReport().get("state"))
                        && tracker.lastReport().get("liveVersion").equals(2));
    }

    @Test
    void linked_versions_are_seeded_after_a_restart_without_the_publisher() throws Exception {
        subscribe(2, null);
        rollOut("one");
        ArtifactVersion first =
                agents.agent("ben").trees().resolve(Reference.parse(APP)).version();
        rollOut("two");
        agents.stop("anna");
        restartBen();
        await(State.LIVE, 2);
        agents.awaitHolder("ben", first);

        agents.agent("carla").fetch(TreeAgents.request(first, folder.resolve("old")), TreeAgents.NOBODY);

        assertThat(TestTree.describe(folder.resolve("old"))).isEqualTo(TestTree.describe(version(1)));
    }

    @Test
    void retention_deletes_only_what_was_downloaded() throws Exception {
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
        Files.writeString(version(2).resolve("lib/cache"), "mine");
        edit(version(2).resolve("name"), "edited by me");
        Files.createDirectory(into.resolve("versions/notes"));
        rollOut("three");
        rollOut("four");

        awaitVersions("v2", "v3", "v4", "notes");
        TestAgent.until(
                "retention",
                () -> agents.running("ben").lines.stream().anyMatch(line -> line.contains("kept " + version(2))));
        assertThat(TestTree.describe(version(2)).keySet()).containsExactly("lib", "lib/cache", "name");
        assertThat(TestTree.describe(version(4))).isEqualTo(TestTree.describe(source));
    }

    @Test
    void retention_follows_no_link_into_the_current_version() throws Exception {
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
        Folders.deleteRecursively(version(1).resolve("lib"));
        Files.createSymbolicLink(version(1).resolve("lib"), Path.of("../../current/lib"));
        rollOut("three");

        TestAgent.until("retention", () -> !Files.exists(version(1).resolve("weights")));
        assertThat(into.resolve("current/lib/code")).hasContent("code");
    }

    @Test
    void a_rollback_moves_no_data_and_repairs_an_edited_file() throws Exception {
        subscribe(2, null);
        rollOut("one");
        rollOut("two");
        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.release(APP);

        assertThat(await(State.LIVE, 1).progress().bytesReceived()).isZero();
        assertThat(current()).isEqualTo("one");

        edit(version(2).resolve("name"), "damaged");
        agents.agent("anna").trees().tag(Reference.parse(APP + ":v2"), Reference.Tag.LATEST, false);
        tracker.release(APP);
        await(State.LIVE, 2);
        assertThat(current()).isEqualTo("two");
    }

    @Test
    void an_edited_file_is_not_linked_into_the_next_version() throws Exception {
        subscribe(2, null);
        rollOut("one");
        edit(version(1).resolve("lib/code"), "CODE");
        rollOut("two");

        assertThat(version(2).resolve("lib/code")).hasContent("code");
        assertThat(version(1).resolve("lib/code")).hasContent("CODE");
    }

    @Test
    void a_single_file_keeps_its_name_below_current() throws Exception {
        subscribe(1, null);
        for (int number = 1; number <= 2; number++) {
            Path image = Files.write(folder.resolve("disk.img"), TestTree.randomBytes(number, 100_000));
            agents.push(image, "app");
            tracker.release(APP);
            await(State.LIVE, number);
            assertThat(into.resolve("current/disk.img")).hasSameBinaryContentAs(image);
        }
        awaitVersions("v2");
    }

    @Test
    void a_full_disk_leaves_current_whole_and_a_retry_succeeds() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(into), 8 << 10)) {
            try {
                subscribe(2, null);
                rollOut("one");
                SmallDisk.fill(into.resolve("filler"));
                push("two");
                tracker.release(APP);

                assertThat(await(State.FAILED, 2).progress().reason()).containsAnyOf("space", "full");
                assertThat(current()).isEqualTo("one");

                Files.delete(into.resolve("filler"));
                tracker.assign(APP, "released", 1, true);
                await(State.LIVE, 2);
            } finally {
                agents.stop("ben");
            }
        }
    }

    @Test
    void a_version_that_never_went_live_makes_room_for_its_fix() throws Exception {
        try (SmallDisk _ = SmallDisk.mount(Files.createDirectory(into), 8 << 10)) {
            try {
                subscribe(1, null);
                rollOut("one");
                Files.write(source.resolve("weights"), TestTree.randomBytes(2, WEIGHTS_BYTES));
                push("bad");
                tracker.assign(APP, "canary", 0, false);
                await(State.STAGED, 2);

                Files.write(source.resolve("weights"), TestTree.randomBytes(3, WEIGHTS_BYTES));
                rollOut("fixed");
                awaitVersions("v3");
            } finally {
                agents.stop("ben");
            }
        }
    }

    @Test
    void a_deleted_folder_is_restored() throws Exception {
        subscribe(2, null);
        rollOut("one");
        Folders.deleteRecursively(Files.move(into, folder.resolve("deleted")));

        subscribe(2, null);

        await(State.LIVE, 1);
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void another_link_to_a_shared_file_does_not_disturb_a_download() throws Exception {
        subscribe(2, null);
        rollOut("one");
        agents.agent("ben").limit(new Limits(null, 500_000L));
        Files.write(source.resolve("extra"), TestTree.randomBytes(2, 4 << 20));
        push("two");
        tracker.release(APP);
        await(status -> status.progress().state() == State.DOWNLOADING
                && status.progress().bytesDone() > WEIGHTS_BYTES);

        Files.createLink(folder.resolve("backup"), version(1).resolve("weights"));
        agents.agent("ben").limit(new Limits(null, 1L << 30));

        await(State.LIVE, 2);
    }

    @Test
    void a_wildcard_and_another_tag_cannot_share_a_folder() throws Exception {
        ben().subscribe(Subscription.of("anna/*", into.toString()));
        String shared = into.resolve("app").toString();

        assertThat(TreeAgents.failureOf(() -> ben().subscribe(Subscription.of(APP + ":stable", shared)))
                        .code())
                .isEqualTo("subscription-conflict");
        ben().subscribe(Subscription.of(APP, shared));
        assertThat(ben().list()).hasSize(2);
    }

    @Test
    void a_version_above_the_size_limit_is_refused() throws Exception {
        ben().subscribe(Subscription.of(
                APP, into.toString(), new StorageOptions(2, 1_000L, false, false), WorkloadOptions.NONE));
        push("one");
        tracker.release(APP);

        assertThat(await(State.FAILED, 1).progress().reason()).contains("has 3.0 MiB", "at most 1000 bytes");
        assertThat(into.resolve("versions")).isEmptyDirectory();
    }

    @Test
    void a_folder_that_fileswarm_did_not_make_is_left_alone() throws Exception {
        subscribe(2, null);
        Path foreign = Files.writeString(Files.createDirectories(version(1)).resolve("name"), "mine");
        push("one");
        tracker.release(APP);

        assertThat(await(State.FAILED, 1).progress().reason()).contains(version(1) + " exists");
        assertThat(foreign).hasContent("mine");
    }

    @Test
    void a_newer_version_supersedes_a_running_download() throws Exception {
        subscribe(2, null);
        agents.agent("ben").limit(new Limits(null, 200_000L));
        push("one");
        tracker.release(APP);
        await(status -> status.progress().bytesDone() > 0);

        Files.delete(source.resolve("weights"));
        rollOut("two");

        awaitVersions("v2");
        assertThat(agents.agent("ben").downloads().list()).isEmpty();
    }

    @Test
    void a_download_goes_on_after_a_restart() throws Exception {
        subscribe(2, null);
        rollOut("one");
        agents.agent("ben").limit(new Limits(null, 500_000L));
        Files.write(source.resolve("extra"), TestTree.randomBytes(2, 4 << 20));
        push("two");
        tracker.release(APP);
        await(status -> status.progress().state() == State.DOWNLOADING
                && status.progress().bytesDone() > WEIGHTS_BYTES + 300_000);

        restartBen();

        await(State.LIVE, 2);
        assertThat(TestTree.describe(version(2))).isEqualTo(TestTree.describe(source));
        assertThat(Files.isSameFile(version(1).resolve("weights"), version(2).resolve("weights")))
                .isTrue();
    }

    @Test
    void a_wildcard_gives_each_artifact_a_subfolder_and_enters_no_other() throws Exception {
        Files.createDirectories(into.resolve("private"));
        ben().subscribe(Subscription.of("anna/*", into.toString()));
        push("one");
        agents.push(source, "private");
        agents.push(source, "other");
        List.of(APP, "anna/private", "anna/other").forEach(tracker::release);

        TestAgent.until(
                "all",
                () -> ben().list().stream()
                        .map(status -> status.progress().state())
                        .toList()
                        .equals(List.of(State.LIVE, State.LIVE, State.FAILED)));
        assertThat(into.resolve("app/current/name")).hasContent("one");
        assertThat(into.resolve("other/current/name")).hasContent("one");
        assertThat(into.resolve("private")).isEmptyDirectory();
    }

    @Test
    void unsubscribing_keeps_the_files_and_a_new_home_takes_them_over() throws Exception {
        subscribe(2, null);
        rollOut("one");
        ben().unsubscribe(into.toString());

        assertThat(tracker.subscriptionsOf("ben")).isEqualTo(List.of());
        assertThat(current()).isEqualTo("one");

        push("two");
        tracker.release(APP);
        SubscriptionsService carla = agents.agent("carla").subscriptions();
        agents.stop("ben");
        carla.subscribe(Subscription.of(APP, into.toString()));
        TestAgent.until("v2", () -> carla.list().getFirst().progress().state() == State.LIVE);
        assertThat(current()).isEqualTo("two");
        assertThat(carla.list().getFirst().progress().bytesReceived()).isLessThan(50_000);
    }
}
