package dev.fileswarm.agent.app.migration;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.history.store.FolderMigration;
import dev.fileswarm.agent.sync.store.SyncMigration;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * All migrations, in order. A home's format is the number of those that it has completed, so a new one goes at the end.
 *
 * <p>A migration is on the disk when it returns. It may find an empty home, or what a kill has left of its own last run, and it leaves alone
 * the records that already have its format.
 */
enum Migration {
    /** Releases before 0.10.0 read no format number, so their agents are stopped before anything else changes. */
    BAR_EARLIER_RELEASES {
        @Override
        void run(Path home) throws IOException {
            if (!Files.exists(StoreFile.CATALOGUE.in(HomeFile.STORE.in(home)))) return;
            try (Catalogue catalogue = Catalogue.open(HomeFile.STORE.in(home))) {
                catalogue.barEarlierReleases();
            }
        }
    },
    HISTORY_BY_EXACT_NAMES {
        @Override
        void run(Path home) throws IOException {
            FolderMigration.run(HomeFile.STORE.in(home));
        }
    },
    /** Releases 0.7.0 to 0.9.0 gave the lease of a subscription with patterns another name. */
    ONE_NAME_FOR_LEASES {
        @Override
        void run(Path home) throws IOException {
            if (!Files.isDirectory(HomeFile.SUPERVISED.in(home))) return;
            try (DirectoryStream<Path> leases = Files.newDirectoryStream(HomeFile.SUPERVISED.in(home))) {
                for (Path lease : leases) {
                    Path former = lease.resolve("part.json");
                    if (Files.exists(former)) DurableFiles.rename(former, lease.resolve("active.json"));
                }
            }
        }
    },

    /** Release 0.9.0 stored a sync as a watch with a role. */
    SYNCS_WITH_TABLES {
        @Override
        void run(Path home) throws IOException {
            SyncMigration.run(HomeFile.STORE.in(home));
        }
    };

    abstract void run(Path home) throws IOException;
}
