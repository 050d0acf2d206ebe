package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same tests on MongoDB. */
@OnGivenStore
class TagsOnGivenStoreTest extends TagsTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
