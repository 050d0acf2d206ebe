package dev.fileswarm.tracker.content;

import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestTracker;
import java.util.Map;

@OnGivenStore
class SearchReindexerOnGivenStoreTest extends SearchReindexerTest {
    @Override
    TestTracker start() {
        return TestTracker.startOnGivenStore(Map.of());
    }
}
