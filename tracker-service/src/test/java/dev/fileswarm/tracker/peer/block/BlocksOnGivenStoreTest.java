package dev.fileswarm.tracker.peer.block;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;

/** The same on a MongoDB, where one is given. */
@OnGivenStore
class BlocksOnGivenStoreTest extends BlocksTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }
}
