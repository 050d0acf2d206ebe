package dev.fileswarm.tracker.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.InParallel;
import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestTracker;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The same on a MongoDB. */
@OnGivenStore
class ContentsOnGivenStoreTest extends ContentsTest {
    @Override
    TestTracker tracker() {
        return TestTracker.sharedOnGivenStore();
    }

    /** Nobody offers these contents, so the timed sweep of a long-running tracker would remove them. */
    @Test
    void many_may_be_the_first_to_use_the_same_contents() throws Exception {
        try (TestTracker own = TestTracker.startOnGivenStore(Map.of())) {
            ContentStore store = own.bean(ContentStore.class);
            for (int round = 0; round < 3; round++) {
                List<String> ids =
                        Stream.generate(() -> TestContents.fresh(9)).limit(500).toList();
                InParallel.run(Collections.nCopies(6, Executors.callable(() -> store.touch(ids))));
                assertThat(store.missing(ids)).isEmpty();
                store.removeUntouched(store.findAll(ids));
            }
        }
    }
}
