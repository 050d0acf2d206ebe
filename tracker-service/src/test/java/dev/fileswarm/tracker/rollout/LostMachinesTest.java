package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ephemeral subscribers that sign out during a rollout, as evicted pods do. */
class LostMachinesTest extends RolloutFixture {
    private final List<TestPeer> fleet = new ArrayList<>();
    private TestRollout rollout;

    @ParameterizedTest
    @CsvSource({"batch, 1, staged", "pause, true, staged", "pause, true, live", "batch, 1, live"})
    void a_lost_canary_halts_the_rollout_until_a_retry(String option, String value, String lastState) {
        start(Map.of("canary", "1", option, value), "staged");
        TestPeer canary = switching();
        rollout.report(canary, lastState);
        signOut(canary);

        assertThat(view("phase", "lost", "lostPeers/0")).isEqualTo("halted 1 " + canary.name());
        assertThat(lastMove()).isEqualTo("failed 1");

        rollout.retry(ann.api()).is(200);
        assertThat(view("status", "lost", "switching")).isEqualTo("running 0 1");
    }

    @Test
    void a_canary_that_leaves_before_its_switch_is_replaced() {
        start(Map.of("canary", "1"), "downloading");
        signOut(switching());

        assertThat(view("phase", "lost", "switching")).isEqualTo("canary 0 1");
    }

    @Test
    void after_the_canaries_the_second_loss_halts() {
        start(Map.of("canary", "1", "batch", "1"), "staged");
        rollout.report(switching(), "live");

        signOut(switching());
        assertThat(view("phase", "lost")).isEqualTo("rolling 1");
        signOut(switching());
        assertThat(view("phase", "lost")).isEqualTo("halted 2");
    }

    @Test
    void a_rollback_goes_on_but_its_losses_count_as_failures() {
        start(Map.of("batch", "1", "rollback", "true"), "staged");
        for (int i = 0; i < 3; i++) signOut(switching());
        rollout.report(switching(), "live");

        assertThat(view("phase", "lost")).isEqualTo("released 3");
        assertThat(lastMove()).isEqualTo("failed 3");
    }

    private void start(Map<String, String> strategy, String state) {
        TestInvitation invitation = TestInvitation.create(tracker(), "ephemeral", true, "uses", 4);
        for (int i = 0; i < 4; i++) fleet.add(invitation.join(TestPeer.freshName("pod")));
        fleet.forEach(peer ->
                TestRollout.subscribe(peer, ann.name() + "/model:latest").is(204));
        rollout = start(1, strategy);
        fleet.forEach(peer -> rollout.report(peer, state));
    }

    private TestPeer switching() {
        List<String> rows = show(rollout.subscribers(), "peer", "switching");
        return assertThat(fleet)
                .filteredOn(peer -> rows.contains(peer.name() + " true"))
                .singleElement()
                .actual();
    }

    private String view(String... fields) {
        return show(rollout.read().json(), fields);
    }

    private String lastMove() {
        return show(ann.api().get(rollout.path() + "/moves").json(), "items/0/outcome", "items/0/failed");
    }
}
