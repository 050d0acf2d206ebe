package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.peer.transfer.Await;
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
            Await.until(() -> !anna.agent.isOnline());

            tracker.interceptOutsideContract(_ -> FakeTracker.problem(503, "store-unavailable", "The store is down."));

            Await.until(() -> anna.agent.status().toString().contains("The store is down."));
        }
    }
}
