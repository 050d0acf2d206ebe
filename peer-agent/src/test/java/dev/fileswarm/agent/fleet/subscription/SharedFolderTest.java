package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each subscriber of a folder is live only by its own hook. */
@Tag("slow")
@Tag("rollouts")
class SharedFolderTest extends SubscriberFixture {

    @Test
    void two_agents_both_run_their_hooks_and_go_back_together() throws Exception {
        subscribe(2, "echo $FILESWARM_VERSION >../ben.loaded");
        rollOut("one");
        SubscriptionsService carla = agents.agent("carla").subscriptions();
        carla.subscribe(Subscription.of(APP, into.toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook(HOOK)));
        awaitState(carla, State.LIVE, 1);

        rollOut("two");
        awaitState(carla, State.LIVE, 2);
        assertThat(folder.resolve("ben.loaded")).hasContent("v2");
        assertThat(hookRuns()).containsExactly("v1", "v2 v1");

        agents.stop("carla");
        Files.createFile(source.resolve("broken"));
        rollOut("three");
        agents.agent("carla").goOn();
        awaitState(agents.agent("carla").subscriptions(), State.FAILED, 3);
        tracker.release(APP); // saves the wait for Ben's periodic check

        assertThat(await(State.FAILED, 3).progress().reason()).contains("another agent", "it is broken");
        assertThat(current()).isEqualTo("two");
        assertThat(folder.resolve("ben.loaded")).hasContent("v2");
    }

    @Test
    void an_added_hook_runs_at_once_and_a_changed_one_at_the_next_switch() throws Exception {
        subscribe(2, null);
        rollOut("one");

        for (String hook : List.of(HOOK, HOOK + "; true")) {
            subscribe(2, hook);
            await(State.LIVE, 1);
            assertThat(hookRuns()).containsExactly("v1");
        }
    }

    private static void awaitState(SubscriptionsService agent, State state, long version) throws Exception {
        TestAgent.until(
                state + " for v" + version,
                () -> agent.list().stream()
                        .anyMatch(status ->
                                status.progress().state() == state && Objects.equals(status.wantedVersion(), version)));
    }
}
