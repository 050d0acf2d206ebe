package dev.fileswarm.tracker.startup.backup;

import dev.fileswarm.tracker.GivenStore;
import dev.fileswarm.tracker.OnGivenStore;
import org.junit.jupiter.api.Test;

@OnGivenStore
class BinaryDataBackupOnGivenStoreTest extends BinaryDataBackupTest {
    @Test
    @Override
    void a_restored_tracker_rebuilds_its_index_from_the_listings() {
        try (GivenStore store = GivenStore.fresh()) {
            restoreAndSearch("--mongodb=" + store.uri());
        }
    }

    @Test
    @Override
    void a_restored_tracker_has_the_changes_and_goes_on_with_their_chain() {
        try (GivenStore store = GivenStore.fresh()) {
            restoreAndContinueChain("--mongodb=" + store.uri());
        }
    }
}
