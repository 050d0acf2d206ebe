package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same tests on MongoDB. */
@OnGivenStore
class MoveHistoryOnGivenStoreTest extends MoveHistoryTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
