package dev.fileswarm.tracker.mirror;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same tests on MongoDB. */
@OnGivenStore
class MirrorRecordsOnGivenStoreTest extends MirrorRecordsTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
