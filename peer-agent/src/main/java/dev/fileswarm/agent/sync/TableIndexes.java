package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.ExcerptWriter;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.VersionStep;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/** Writes a table's rows as indexes. That costs as much as the folder has files, so a save does not do it. */
@NullMarked
final class TableIndexes {
    private TableIndexes() {}

    /** Makes the version that the rows' heads have history's last one. */
    static void recordHeads(Iterable<PathRow> rows, ArtifactVersion version, HistoryStore history) throws IOException {
        try (HistoryStore.Scratch scratch = history.scratch()) {
            Path index = scratch.path().resolve("index");
            try (ExcerptWriter out = new ExcerptWriter(index, /* isSingleFile= */ false)) {
                for (PathRow row : rows) {
                    TreeEntry entry = EntryText.entryAt(row.path(), row.head().entry());
                    if (entry != null) out.add(entry);
                }
                out.finish(version.body().root());
            }
            if (version.tree().isChange()) IndexSeal.seal(version.tree(), index);
            SteadyFile.sync(index);
            history.record(version, VersionStep.Holding.WHOLE, index);
        }
    }

    /**
     * Writes the rows' bases as the base of a working copy, and returns the version that this is. Bases that lack a part of the heads'
     * version are a tree of their own, which a later update brings to that version.
     */
    static KnownVersion writeBases(Iterable<PathRow> rows, KnownVersion head, Digest bodyRoot, TreeMetadata into)
            throws IOException {
        boolean isComplete = true;
        try (ExcerptWriter out = new ExcerptWriter(into.index(), /* isSingleFile= */ false);
                FileIdentityTable identities = FileIdentityTable.open(into.identities())) {
            for (PathRow row : rows) {
                isComplete &= row.head().has(row.base().entry());
                TreeEntry entry = EntryText.entryAt(row.path(), row.base().entry());
                OptionalInt fileNumber = entry == null ? OptionalInt.empty() : out.add(entry);
                if (fileNumber.isPresent())
                    identities.put(fileNumber.getAsInt(), row.base().identity());
            }
            out.finish(isComplete ? bodyRoot : MerkleTree.emptyRoot());
        }
        if (isComplete && head.tree().isChange()) {
            IndexSeal.seal(head.tree(), into.index());
            return head;
        }
        return new KnownVersion(
                head.number(), TreeIndex.idOf(into.index()), head.base(), head.files(), head.size(), head.isPrivate());
    }
}
