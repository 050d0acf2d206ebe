package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hook of v2 never returns. */
@Tag("slow")
@Tag("rollouts")
class InterruptedHooksTest extends SubscriberFixture {
    @BeforeEach
    void hangInTheHook() throws Exception {
        subscribe(2, HOOK + "; [ $FILESWARM_VERSION != v2 ] || sleep 600");
        rollOut("one");
        push("two");
        tracker.release(APP);
        TestAgent.until("the hook", () -> hookRuns().size() == 2);
    }

    @Test
    void the_second_interruption_restores_the_former_version() throws Exception {
        restartBen();
        TestAgent.until("the second run", () -> hookRuns().size() == 3);
        restartBen();

        assertThat(await(State.FAILED, 2).progress().reason()).contains("interrupted twice");
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v2 v1", "v1 v2");
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void a_newer_version_waits_for_the_hook_and_a_rollback_ends_it() throws Exception {
        push("three");
        tracker.release(APP);
        assertThat(await(State.WAITING, 3).progress().reason()).isEqualTo("the hook of v2 is still running");

        agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.release(APP);

        await(State.LIVE, 1);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v1 v2");
        assertThat(agents.running("ben").lines).anyMatch(line -> line.contains("ended by a rollback"));
    }

    @Test
    void a_container_that_subscribes_at_each_start_leaves_its_crash_loop() throws Exception {
        tracker.assign(APP, "canary", 0, true);
        restartBen();
        TestAgent.until("the second run", () -> hookRuns().size() == 3);
        restartBen();
        Subscription subscription = await(State.FAILED, 2).subscription();

        ben().subscribe(subscription);
        assertThat(await(State.FAILED, 2).readyVersion()).isOne();

        agents.stop("ben");
        SubscriptionsService newHome = agents.agent("carla").subscriptions();
        newHome.subscribe(subscription);
        TestAgent.until("readiness", () -> newHome.list().getFirst().readyVersion() != null);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v2 v1", "v1 v2", "v1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_hook_is_not_repeated_after_a_rollback_or_a_halt(boolean isRollback) throws Exception {
        agents.stop("ben");
        if (isRollback) agents.agent("anna").trees().tag(Reference.parse(APP + ":v1"), Reference.Tag.LATEST, false);
        tracker.assign(APP, isRollback ? "released" : "halted", 0, isRollback);
        agents.agent("ben").goOn();

        await(status -> status.progress().state() == (isRollback ? State.LIVE : State.FAILED));
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v1 v2");
    }
}
