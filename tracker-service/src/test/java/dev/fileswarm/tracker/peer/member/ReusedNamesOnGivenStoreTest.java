package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

@OnGivenStore
class ReusedNamesOnGivenStoreTest extends ReusedNamesTest {
    @Override
    TestTracker start() {
        return TestTracker.startOnGivenStore(Map.of());
    }
}
