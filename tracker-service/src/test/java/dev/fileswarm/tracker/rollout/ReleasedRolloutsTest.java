package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.ReleasedTracker;
import dev.fileswarm.tracker.Releases;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

class ReleasedRolloutsTest {
    @ParameterizedTest
    @Releases(from = ReleasedTracker.SECOND)
    void the_sweeper_leaves_released_rollouts_as_they_are_and_a_halted_one_halted(
            ReleasedTracker release, @TempDir Path folder) throws IOException {
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0)) {
            String uri = store.connectionString() + "/fileswarm";
            release.restoreInto(uri);
            try (TestTracker tracker = release.startOn(uri)) {
                tracker.bean(RolloutSweeper.class).advance();
                tracker.bean(RolloutSweeper.class).clean();

                assertThat(tracker.api()
                                .get("/api/v1/rollouts/dora/model/latest")
                                .is(200)
                                .text("phase"))
                        .isEqualTo("halted");
                release.assertRespondsAsReleased(tracker);
            }
        }
    }
}
