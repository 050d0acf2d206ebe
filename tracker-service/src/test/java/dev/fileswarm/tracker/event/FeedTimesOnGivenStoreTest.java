package dev.fileswarm.tracker.event;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

/** The same on a MongoDB, where one is given. */
@OnGivenStore
class FeedTimesOnGivenStoreTest extends FeedTimesTest {
    @Override
    TestTracker tracker(Map<String, Object> settings) {
        return TestTracker.startOnGivenStore(settings);
    }
}
