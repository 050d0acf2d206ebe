package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine without a version subscribes while v2 is being rolled out. */
@Tag("slow")
@Tag("rollouts")
class NewSubscriberTest extends SubscriberFixture {
    @ParameterizedTest
    @ValueSource(strings = {"staging", "canary", "paused", "rolling", "halted"})
    void it_starts_with_the_last_good_version_and_then_takes_its_turn(String phase) throws Exception {
        pushTwoVersions();
        tracker.assign(APP, phase, 0, false);
        subscribe(2, HOOK);

        await(status -> Objects.equals(status.settledVersion(), 1L));
        tracker.assign(APP, "canary", 1, true);
        await(State.LIVE, 2);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1");
    }

    @Test
    void a_last_good_version_that_fails_is_not_held_against_the_rollout() throws Exception {
        Files.createFile(source.resolve("broken"));
        pushTwoVersions();
        tracker.assign(APP, "paused", 0, false);
        subscribe(2, HOOK);
        await(status ->
                status.progress().state() == State.STAGED && status.progress().reason() == null);

        tracker.assign(APP, "halted", 0, false);
        assertThat(await(State.WAITING, 2).progress().reason()).contains("halted", "v1", "it is broken");

        tracker.assign(APP, "rolling", 0, true);
        await(State.LIVE, 2);
        assertThat(hookRuns()).containsExactly("v1", "v2");
    }

    @Test
    void without_a_source_of_the_last_good_version_it_stages_the_new_one() throws Exception {
        push("one");
        push("the second");
        tracker.assign(APP, "paused", 0, false);
        subscribe(2, HOOK);

        await(State.STAGED, 2);
        assertThat(hookRuns()).isEmpty();
    }

    @Test
    void a_new_home_on_an_old_folder_runs_the_hook_once_and_keeps_current_if_that_fails() throws Exception {
        subscribe(2, null);
        rollOut("one");
        agents.stop("ben");

        SubscriptionsService carla = agents.agent("carla").subscriptions();
        carla.subscribe(Subscription.of(APP, into.toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook("false")));
        TestAgent.until("the failure", () -> carla.list().getFirst().progress().state() == State.FAILED);
        assertThat(current()).isEqualTo("one");
        assertThat(carla.list().getFirst().settledVersion()).isNull();

        for (int keep = 2; keep <= 3; keep++) {
            carla.subscribe(
                    Subscription.of(APP, into.toString(), StorageOptions.keeping(keep), WorkloadOptions.ofHook(HOOK)));
            TestAgent.until("v1", () -> carla.list().getFirst().progress().state() == State.LIVE);
        }
        assertThat(hookRuns()).containsExactly("v1");
    }

    /** Each has its own folder, so that both have a source. */
    private void pushTwoVersions() throws Exception {
        push("one");
        source = Files.createDirectory(folder.resolve("second"));
        push("two");
    }
}
