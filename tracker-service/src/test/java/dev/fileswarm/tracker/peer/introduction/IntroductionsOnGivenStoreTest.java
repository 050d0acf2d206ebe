package dev.fileswarm.tracker.peer.introduction;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same on a MongoDB, where one is given. */
@OnGivenStore
class IntroductionsOnGivenStoreTest extends IntroductionsTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
