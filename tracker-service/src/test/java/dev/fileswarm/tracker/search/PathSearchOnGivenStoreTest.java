package dev.fileswarm.tracker.search;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same tests on MongoDB. */
@OnGivenStore
class PathSearchOnGivenStoreTest extends PathSearchTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
