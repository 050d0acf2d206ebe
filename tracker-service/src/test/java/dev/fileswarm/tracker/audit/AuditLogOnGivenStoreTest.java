package dev.fileswarm.tracker.audit;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

@OnGivenStore
class AuditLogOnGivenStoreTest extends AuditLogTest {
    @Override
    TestTracker start(Map<String, Object> properties) {
        return TestTracker.startOnGivenStore(properties);
    }
}
