package dev.fileswarm.tracker.peer;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The same on a MongoDB. */
@OnGivenStore
class PeersOnGivenStoreTest extends PeersTest {
    private static TestTracker sibling;

    @BeforeAll
    static void startTheSibling() {
        sibling = TestTracker.sharedOnGivenStore().another(Map.of());
    }

    @AfterAll
    static void stopTheSibling() {
        sibling.close();
    }

    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }

    @Override
    TestTracker sibling() {
        return sibling;
    }
}
