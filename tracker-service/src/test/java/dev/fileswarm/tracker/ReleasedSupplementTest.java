package dev.fileswarm.tracker;

import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Today's tracker opens a store that a release had restored from a backup. See tests/compatibility/supplement.py. */
@Tag("slow")
@Tag("upgrades")
class ReleasedSupplementTest {
    private static final ReleasedTracker RELEASE = ReleasedTracker.TENTH_SUPPLEMENT;

    @Test
    void the_tracker_responds_as_the_release_did(@TempDir Path folder) throws IOException {
        FileSystemUtils.copyRecursively(RELEASE.fixture("tracker"), folder);
        try (EmbeddedStore store = EmbeddedStore.open(DataFolder.open(folder).store(), 0);
                TestTracker tracker = RELEASE.startOn(store.connectionString() + "/" + MongoUri.DEFAULT_DATABASE)) {
            RELEASE.assertRespondsAsReleased(tracker);
        }
    }
}
