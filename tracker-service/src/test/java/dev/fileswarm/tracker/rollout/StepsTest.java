package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepsTest extends RolloutFixture {
    @Test
    void a_step_is_shown_until_a_report_lacks_it() {
        TestPeer web = peer("web");
        TestRollout.subscribe(web, ann.name() + "/model:latest").is(204);
        TestRollout rollout = start(1, Map.of());

        rollout.report(
                web,
                "downloading",
                "step",
                Map.of("name", "copying", "bytesDone", 1, "bytesTotal", 3, "bytesPerSecond", 2));
        assertThat(show(rollout.subscriber(web).path("step"), "name", "bytesDone", "bytesTotal", "bytesPerSecond"))
                .isEqualTo("copying 1 3 2");

        rollout.report(web, "downloading");
        assertThat(rollout.subscriber(web).has("step")).isFalse();
    }
}
