package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.protocol.rollout.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent and a tracker whose releases do not fit lose nothing, whichever of them has to be upgraded. */
@Needs(Ability.SUBSCRIPTIONS)
class RefusedReleaseTest extends SubscriberFixture {
    @ParameterizedTest
    @ValueSource(strings = {"tracker-too-old", "agent-too-old"})
    void the_agent_starts_keeps_its_folder_live_and_goes_on_after_the_upgrade(String code) throws Exception {
        subscribe(2, HOOK);
        rollOut("one");
        agents.stop("ben");
        agents.stop("anna");
        if (code.equals("tracker-too-old")) agents.tracker.version = "0.9.0";
        else agents.tracker.needsLaterAgents = true;

        try (TestAgent refused = TestAgent.start(agents.home("ben"), "ben", agents.tracker.url())) {
            Agent ben = refused.agent;
            ben.awaitOnline(Duration.ofSeconds(30));
            ben.goOn();
            refused.await(Notice.TrackerRefused.class);

            assertThat(ben.isOnline()).isFalse();
            assertThat(TreeAgents.failureOf(() -> ben.people().broadcast("hello"))
                            .code())
                    .isEqualTo(code);
            TestAgent.until(
                    "the live version",
                    () -> Long.valueOf(1)
                            .equals(ben.subscriptions().list().getFirst().liveVersion()));
            assertThat(current()).isEqualTo("one");
        }

        agents.tracker.version = "0.10.0";
        agents.tracker.needsLaterAgents = false;
        agents.agent("anna").goOn();
        agents.agent("ben").goOn();
        await(State.LIVE, 1);
        rollOut("two");
        assertThat(hookRuns()).containsExactly("v1", "v2 v1");
    }

    @Test
    void a_new_machine_is_told_to_upgrade_the_tracker_and_does_not_register() {
        agents.tracker.version = "0.9.0";

        var failure = TreeAgents.failureOf(() -> agents.agent("carla"));

        assertThat(failure.code()).isEqualTo("tracker-too-old");
        assertThat(failure.getMessage()).contains(agents.tracker.url(), "0.9.0", "0.10.0", "upgrade the tracker");
        assertThat(agents.tracker.peer("carla")).isNull();
    }
}
