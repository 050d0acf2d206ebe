package dev.fileswarm.agent.fleet.subscription;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.attachable;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.State;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an attachable subscription tells the tracker, and that no earlier release takes it for a plain one. */
@Tag("slow")
@Tag("servers")
class AttachableRolloutTest extends SubscriberFixture {
    @Test
    void without_a_hook_it_takes_the_first_version_at_once_and_no_turn_as_a_canary() throws Exception {
        subscribeAttachable(null);
        push("one");
        tracker.assign(APP, "canary", 0, false);
        awaitReport("live");
        assertThat(reports("judged") || reports("hasHook")).isFalse();

        push("two");
        tracker.assign(APP, "canary", 0, true);
        TestAgent.until("the withdrawal", () -> reports("withdrawn"));
        awaitReport("staged");
        tracker.assign(APP, "canary", 0, false);
        TestAgent.until("the end of the turn", () -> !reports("withdrawn"));
        assertThat(current()).isEqualTo("one");

        tracker.release(APP);
        await(State.LIVE, 2);
    }

    @Test
    void its_own_hook_judges_a_version_and_a_restart_remembers_that() throws Exception {
        subscribeAttachable(HOOK);
        push("one");
        tracker.assign(APP, "canary", 0, true);
        awaitReport("live");

        restartWithoutReports();

        awaitReport("live");
        assertThat(reports("judged")).isTrue();
    }

    private void subscribeAttachable(String hook) throws Exception {
        ben().subscribe(attachable(Subscription.of(
                APP, into.toString(), StorageOptions.DEFAULT, new WorkloadOptions(hook, null, null, 60))));
    }

    private void restartWithoutReports() throws Exception {
        agents.stop("ben");
        tracker.forgetPeers();
        agents.agent("ben").goOn();
    }

    private boolean reports(String flag) {
        return (Boolean) ((Map<?, ?>) tracker.lastReport().get("attachments")).get(flag);
    }
}
