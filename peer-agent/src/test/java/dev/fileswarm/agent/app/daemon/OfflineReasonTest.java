package dev.fileswarm.agent.app.daemon;

import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.tracker.FakeTracker;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfflineReasonTest {
    @Test
    void theStatusHasTheLatestReason(@TempDir Path home) throws Exception {
        try (FakeTracker tracker = FakeTracker.start();
                TestAgent anna = TestAgent.start(home, "anna", tracker.url())) {
            tracker.away(true);
            anna.agent.askFirst(tracker.url());
            await().until(() -> !anna.agent.isOnline());

            tracker.interceptOutsideContract(_ -> FakeTracker.problem(503, "store-unavailable", "The store is down."));

            await().until(() -> anna.agent.status().toString().contains("The store is down."));
        }
    }
}
