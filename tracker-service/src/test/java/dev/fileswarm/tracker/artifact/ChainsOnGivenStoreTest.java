package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same tests on MongoDB. */
@OnGivenStore
class ChainsOnGivenStoreTest extends ChainsTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
