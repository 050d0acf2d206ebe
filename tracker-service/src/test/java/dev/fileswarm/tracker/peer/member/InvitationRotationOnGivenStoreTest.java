package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

@OnGivenStore
class InvitationRotationOnGivenStoreTest extends InvitationRotationTest {
    @Override
    TestTracker start(Map<String, Object> properties) {
        return TestTracker.startOnGivenStore(properties);
    }
}
