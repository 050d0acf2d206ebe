package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

/** The same tests on MongoDB. */
@OnGivenStore
class ArtifactsOnGivenStoreTest extends ArtifactsTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }

    @Override
    TestTracker unsharedTracker() {
        return TestTracker.startOnGivenStore(Map.of());
    }
}
