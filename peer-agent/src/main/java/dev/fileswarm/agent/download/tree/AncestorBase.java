package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.content.tree.staging.BaseMerge;
import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The base for an update to a later version that has dropped what was pushed from the folder. It is the newest version that both come
 * from, so the dropped changes count as edits, and only files that both sides have changed conflict. It lasts for one download, and
 * changes no record.
 */
@NullMarked
record AncestorBase(BaseFiles files, HistoryStore.Scratch scratch) implements Closeable {
    /** Null if history lists no such version, or if the update goes back, which is meant to undo those changes. */
    static @Nullable AncestorBase open(Checkout folder, KnownVersion next, ArtifactId artifact, HistoryStore history)
            throws IOException {
        Ancestry ancestry = folder.ancestry();
        if (!history.isOn()
                || !folder.isWhole()
                || folder.base().index().isSingleFile()
                || next.number() < ancestry.base().number()) return null;
        HistoryStore.Scratch scratch = history.scratch();
        AncestorBase opened = null;
        try (Timeline timeline = history.open(artifact)) {
            Path index = scratch.path().resolve("ancestor");
            for (KnownVersion shared : ancestry.sharedWith(next)) {
                if (!timeline.writeIndex(shared.tree(), "", index)) continue;
                TreeMetadata metadata = new TreeMetadata(scratch.path());
                BaseMerge.rebase(folder.base(), index, metadata);
                opened = new AncestorBase(BaseFiles.open(metadata, PathFilter.ALL), scratch);
                break;
            }
            return opened;
        } finally {
            if (opened == null) scratch.close();
        }
    }

    /** The pushed changes that the next version lacks. The update takes them for edits, so it would not give them to history. */
    Stream<EntryPair> droppedChanges(Checkout folder, TreeIndex next) {
        return folder.base()
                .changesIn(next)
                .filter(pair -> !new EntryPair(
                                files.index().find(pair.any().path()).orElse(null), pair.former())
                        .isUnchanged());
    }

    @Override
    public void close() throws IOException {
        try (scratch) {
            files.close();
        }
    }
}
