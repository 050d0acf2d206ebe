package dev.fileswarm.tracker.migration;

import dev.fileswarm.tracker.GivenStore;
import dev.fileswarm.tracker.OnGivenStore;

@OnGivenStore
class MigrationsOnGivenStoreTest extends MigrationsTest {
    @Override
    String newStore() {
        return closedAfterwards(GivenStore.fresh()).uri();
    }
}
