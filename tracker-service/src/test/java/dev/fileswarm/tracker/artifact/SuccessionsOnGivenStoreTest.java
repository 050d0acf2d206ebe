package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

/** The same tests on MongoDB. */
@OnGivenStore
class SuccessionsOnGivenStoreTest extends SuccessionsTest {
    @Override
    TestTracker start() {
        return TestTracker.startOnGivenStore(Map.of());
    }
}
