package dev.fileswarm.tracker;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Today's tracker starts on a MongoDB that holds the documents and indexes of each released tracker. */
@OnGivenStore
class ReleasedDocumentsOnGivenStoreTest {
    @ParameterizedTest
    @EnumSource
    void the_tracker_responds_as_the_release_did(ReleasedTracker release) throws IOException {
        try (GivenStore store = GivenStore.fresh()) {
            release.restoreInto(store.uri());
            try (TestTracker tracker = release.startOn(store.uri())) {
                release.assertRespondsAsReleased(tracker);
            }
        }
    }
}
