package dev.fileswarm.agent.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.SubscriberProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FollowerStatusTest {
    private static final SubscriberProgress LIVE =
            new SubscriberProgress(SubscriberProgress.State.LIVE, 0, 0, 0, 0, null);

    private final Goal goal = new Goal(
            new ArtifactVersion("anna", "app", 1, "tree", "body", 0, 0, Instant.EPOCH, "", Map.of(), null),
            1,
            0,
            true,
            false,
            null);
    private final FollowerStatus status = new FollowerStatus(() -> {});

    @BeforeEach
    void goLive() throws InterruptedException {
        status.assign(goal);
        status.awaitGoal(Duration.ofDays(1));
        status.show(goal, LIVE);
    }

    @Test
    void an_unchanged_goal_comes_up_again_after_the_pause_and_stays_live() throws InterruptedException {
        assertThat(status.awaitGoal(Duration.ofMillis(1))).contains(goal);
        assertThat(status.isLive()).isTrue();
    }

    @Test
    void a_check_that_began_before_a_new_one_was_asked_for_does_not_count() {
        status.reconsider();
        status.show(goal, LIVE);

        assertThat(status.isLive()).isFalse();
    }
}
