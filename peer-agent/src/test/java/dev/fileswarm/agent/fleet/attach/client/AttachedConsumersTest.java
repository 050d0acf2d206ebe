package dev.fileswarm.agent.fleet.attach.client;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.attachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.fleet.subscription.SubscriberFixture;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("servers")
@Order(1) // among the longest classes, so it starts first
class AttachedConsumersTest extends SubscriberFixture {
    private final List<TestConsumer> consumers = new ArrayList<>();

    @AfterEach
    void stopConsumers() {
        consumers.forEach(TestConsumer::close);
    }

    private TestConsumer start(Path subscribed, String name, String hook) throws Exception {
        consumers.add(new TestConsumer(subscribed, folder.resolve(name), hook));
        return consumers.getLast();
    }

    private TestConsumer withoutHook(String name) throws Exception {
        return start(into, name, null).awaitLine("attached v");
    }

    private TestConsumer withHook(String name) throws Exception {
        TestConsumer consumer = start(into, name, TestConsumer.HOOK).awaitLine("attached v");
        Path roster = into.resolve(".fileswarm/consumers");
        TestAgent.until(
                "the connection",
                () -> Files.exists(roster) && Files.readString(roster).contains(name));
        return consumer;
    }

    private void subscribeAttachable() throws Exception {
        ben().subscribe(attachable(Subscription.of(
                APP, into.toString(), StorageOptions.keeping(1), new WorkloadOptions(null, null, null, 60))));
    }

    private void goLive() throws Exception {
        subscribeAttachable();
        rollOut("one");
    }

    private void release(String text) throws Exception {
        push(text);
        tracker.release(APP);
    }

    private void awaitLeftover(int number, String reason) throws Exception {
        await(status -> status.leftovers().stream()
                .anyMatch(left ->
                        left.folder().endsWith("v" + number) && left.reason().contains(reason)));
    }

    private boolean isLocked(int number) {
        try (FolderLock lock = FolderLock.tryExclusive(version(number))) {
            return lock.state() == FolderLock.State.BUSY;
        }
    }

    @Test
    void a_version_outlasts_pushes_and_restarts_of_both_sides() throws Exception {
        TestConsumer job = start(into, "job", null).awaitLine("does not exist yet");
        goLive();
        job.awaitLine("attached v1");
        rollOut("two");
        rollOut("three");
        awaitVersions("v1", "v3");
        awaitLeftover(1, "attached");

        job.close();
        restartBen();
        awaitLeftover(1, "retention-grace");
        assertThat(withoutHook("job").current()).isEqualTo("one");
        assertThat(isLocked(1)).isTrue();
    }

    @Test
    void a_failure_in_a_rollback_sends_no_consumer_back_to_the_bad_version() throws Exception {
        goLive();
        TestConsumer survivor = withHook("survivor");
        TestConsumer dead = withHook("dead");
        rollOut("two");
        dead.create("fail-v1");
        dead.create("fail-v2");

        agents.agent("anna")
                .trees()
                .rollBack(new RolloutRequest(Reference.parse(APP), Reference.Tag.LATEST, Strategy.NONE), false);
        tracker.release(APP);

        await(State.FAILED, 1);
        assertThat(List.of(current(), survivor.current())).containsOnly("one");
        // The failed consumer may try the way back by itself, before the agent's request arrives.
        TestAgent.until("the failed consumer at v1", () -> dead.current().equals("one"));
        assertThat(survivor.runs()).containsExactly("v2 v1", "v1 v2");
    }

    @Test
    void one_failure_takes_all_back_and_a_newcomer_gets_the_former_version() throws Exception {
        goLive();
        TestConsumer good = withHook("good");
        TestConsumer bad = withHook("bad");
        bad.create("fail-v2");
        Path hold = bad.create("hold-v2");
        release("two");
        good.awaitLine("attached v2");
        bad.awaitRuns("v2 v1");
        assertThat(List.of(isLocked(1), isLocked(2))).containsOnly(true);
        TestConsumer late = withHook("late");
        assertThat(late.current()).isEqualTo("one");
        Files.delete(hold);

        assertThat(await(State.FAILED, 2).progress().reason())
                .isEqualTo("the hook of bad exited with status 3: cannot load");
        assertThat(List.of(
                        current(),
                        good.current(),
                        bad.current(),
                        withoutHook("later").current()))
                .containsOnly("one");
        assertThat(good.runs()).containsExactly("v2 v1", "v1 v2").isEqualTo(bad.runs());
        assertThat(late.runs()).isEmpty();

        rollOut("three");
        assertThat(List.of(good.current(), bad.current(), late.current())).containsOnly("three");
    }

    @Test
    void a_hook_runs_on_through_a_restart_of_the_agent() throws Exception {
        goLive();
        TestConsumer web = withHook("web");
        Path hold = web.create("hold-v2");
        release("two");
        web.awaitRuns("v2 v1");
        agents.stop("ben");
        assertThat(current()).isEqualTo("two");
        assertThat(withoutHook("job").current()).isEqualTo("one");

        agents.agent("ben").goOn();
        assertThat(await(State.STAGED, 2).progress().reason()).isEqualTo("the hook is running");
        Files.delete(hold);
        await(State.LIVE, 2);
        assertThat(web.runs()).containsExactly("v2 v1");
    }

    @Test
    void a_hook_that_fails_while_the_agent_is_down_goes_back_and_still_counts() throws Exception {
        goLive();
        TestConsumer web = withHook("web");
        web.create("fail-v2");
        Path hold = web.create("hold-v2");
        release("two");
        web.awaitRuns("v2 v1");
        agents.stop("ben");
        Files.delete(hold);
        web.awaitRuns("v2 v1", "v1 v2");

        agents.agent("ben").goOn();
        assertThat(await(State.FAILED, 2).progress().reason()).contains("the hook of web exited");
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void a_restarted_agent_waits_for_its_consumers_before_a_switch() throws Exception {
        goLive();
        withHook("web").create("fail-v2");
        agents.stop("ben");
        stopConsumers();
        release("two");
        agents.agent("ben").goOn();
        awaitVersions("v1", "v2");

        withHook("web");
        await(State.FAILED, 2);
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void a_consumer_that_missed_a_switch_keeps_the_machine_from_being_live() throws Exception {
        goLive();
        TestConsumer web = withHook("web");
        Path fail = web.create("fail-v2");
        web.close();
        TestAgent.until("the departure", () -> Files.size(into.resolve(".fileswarm/consumers")) == 0);
        rollOut("two");

        web = withHook("web");
        await(State.FAILED, 2);
        web.awaitRuns("v2 v1", "v1 v2");
        Files.delete(fail);
        tracker.assign(APP, "released", 1, true);
        await(State.LIVE, 2);
        assertThat(web.current()).isEqualTo("two");
    }

    @Test
    void a_consumer_that_missed_a_rollback_and_fails_both_ways_ends_at_its_target() throws Exception {
        TestConsumer web = stoppedAtV2WithFailingHook();
        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.release(APP);
        await(State.LIVE, 1);

        withHook("web").awaitLine("the hook for v2 exited");

        TestAgent.until("the link to v1", () -> web.current().equals("one"));
        await(State.FAILED, 1);
        Files.delete(folder.resolve("web/fail-v1"));
        tracker.assign(APP, "released", 1, true);
        await(State.LIVE, 1);
        assertThat(web.runs()).endsWith("v1 v2", "v2 v1", "v1");
    }

    @Test
    void a_consumer_that_restarts_in_a_rollback_and_cannot_return_ends_at_its_target() throws Exception {
        TestConsumer web = stoppedAtV2WithFailingHook();
        web.create("hold-v1");
        TestConsumer interrupted = withHook("web");
        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.release(APP);
        web.awaitRuns("v1 v2");
        agents.stop("ben");
        interrupted.close();

        start(into, "web", TestConsumer.HOOK).awaitLine("the hook for v2 exited");

        TestAgent.until("the link to v1", () -> web.current().equals("one"));
    }

    @Test
    void a_consumer_that_missed_an_update_and_fails_both_ways_keeps_its_version() throws Exception {
        stoppedAtV2WithFailingHook().create("fail-v3");
        rollOut("three");

        TestConsumer web = withHook("web").awaitLine("the hook for v2 exited");
        web.close();

        assertThat(web.current()).isEqualTo("two");
    }

    private TestConsumer stoppedAtV2WithFailingHook() throws Exception {
        goLive();
        withoutHook("keeps-v1");
        rollOut("two");
        TestConsumer web = withHook("web");
        web.close();
        TestAgent.until("the departure", () -> Files.size(into.resolve(".fileswarm/consumers")) == 0);
        web.create("fail-v1");
        web.create("fail-v2");
        return web;
    }

    @Test
    void a_consumer_says_that_it_has_reconnected() throws Exception {
        goLive();
        TestConsumer job = withoutHook("job");
        agents.stop("ben");
        job.awaitLine("not connected to the agent");

        agents.agent("ben").goOn();
        job.awaitLine("reconnected");
    }

    @Test
    void a_missing_folder_is_reported_with_its_attachable_siblings() throws Exception {
        goLive();

        start(into.resolveSibling("misspelled"), "job", null)
                .awaitLine("does not exist yet (attachable: " + into + ")");
    }

    @Test
    void a_rollback_ends_a_running_hook() throws Exception {
        goLive();
        TestConsumer web = withHook("web");
        web.create("hold-v2");
        release("two");
        web.awaitRuns("v2 v1");

        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.release(APP);
        await(State.LIVE, 1);
        assertThat(web.runs()).containsExactly("v2 v1", "v1 v2");
    }

    @Test
    void a_link_to_a_partly_deleted_version_moves_to_the_live_one() throws Exception {
        goLive();
        Files.createFile(version(1).resolve("added"));
        rollOut("two");
        awaitLeftover(1, "its own");
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("web")).resolve("current"), version(1));

        withHook("web").awaitLine("v1 has been deleted").awaitRuns("v2 v1");
    }

    @Test
    void a_wiped_folder_is_locked_and_served_again() throws Exception {
        goLive();
        TestConsumer web = withHook("web");
        Folders.deleteRecursively(Files.move(into, folder.resolve("wiped")));
        subscribeAttachable();
        await(State.LIVE, 1);

        TestAgent.until("the new lock", () -> isLocked(1));
        rollOut("two");
        assertThat(web.current()).isEqualTo("two");
    }

    @Test
    void a_wildcard_is_attached_by_its_subfolders() throws Exception {
        ben().subscribe(attachable(Subscription.of("anna/*", into.toString())));
        TestConsumer job = start(into.resolve("app"), "job", null);
        rollOut("one");

        assertThat(job.awaitLine("attached v1").current()).isEqualTo("one");
        start(into, "other", null).awaitLine("is not the folder of one artifact");
    }

    @Test
    void refuses_a_taken_link_and_a_folder_that_is_no_longer_attachable() throws Exception {
        goLive();
        withoutHook("job");
        assertThatThrownBy(() -> withoutHook("job")).hasMessageContaining("another process");
        Path file = Files.writeString(source.resolve("current"), "mine");
        assertThatThrownBy(() -> withoutHook("source")).hasMessageContaining("exists");
        assertThat(file).hasContent("mine");

        subscribe(1, null);
        rollOut("two");
        awaitLeftover(1, "attached");
        start(into, "other", null).awaitLine("is not attachable");
    }
}
