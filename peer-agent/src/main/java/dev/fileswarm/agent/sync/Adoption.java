package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.plan.Restores;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.table.Base;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.Revision;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.ChainPosition;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Gives a new table the bases of the folder's working copy, so that nothing is downloaded again, and edits stay edits. */
@NullMarked
final class Adoption {
    private Adoption() {}

    /** Does nothing unless the folder is a working copy of the whole artifact. Commits only at its end. */
    static void run(SyncParts parts, SyncRecord sync, PathTable table, DiskFolder disk)
            throws IOException, InterruptedException {
        try (Checkout checkout =
                parts.folderOf(sync).open().filter(Checkout::isWhole).orElse(null)) {
            if (checkout == null || checkout.base().index().isSingleFile()) return;
            // The bases of a mixture count only for a tag that includes its newest version.
            KnownVersion version = checkout.ancestry().base();
            ChainPosition.Parent id = new ChainPosition.Parent(version.number(), version.tree());
            boolean isOneVersion = checkout.ancestry().parts().size() == 1
                    && IndexSeal.isIndexOf(version.tree(), checkout.indexFile());
            for (TreeEntry entry : checkout.base().entries()) {
                Revision revision =
                        new Revision(Annex.NONE.entryOf(entry), version.number(), 0, Revision.UNKNOWN_AUTHOR);
                FileIdentity identity = entry instanceof TreeEntry.File file
                        ? checkout.base().identities().get(file.number()).orElse(Local.NO_IDENTITY)
                        : Local.NO_IDENTITY;
                table.put(table.get(entry.path())
                        .withHead(revision)
                        .with(new Base(revision, identity, false, null))
                        .with(Local.UNSEEN));
                table.commitIfLarge();
            }
            for (ArtifactVersion had : parts.history().records(sync.artifact()).versions()) {
                if (had.number() < version.number()) table.remember(new ChainPosition.Parent(had.number(), had.tree()));
            }
            table.remember(id);

            table.update(
                    state -> state.at(isOneVersion ? new TableState.Head(id, version.size(), version.files()) : null));
            Restores.mark(table, disk);
        }
    }
}
