package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.ExcerptWriter;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/** Writes the {@link BaseFiles} of a folder that has files of several versions. The index describes no body. */
public final class BaseMerge {

    private interface Arrived {
        boolean test(EntryPair pair) throws IOException, InterruptedException;
    }

    private BaseMerge() {}

    /** Replaces a part of the base by its download. Returns whether the result equals the whole version. */
    public static boolean afterDownload(BaseFiles base, BaseFiles part, TreeMetadata into)
            throws IOException, InterruptedException {
        return merge(base, part, _ -> true, into);
    }

    /** The same for an update that was cut short, of which only the changes that are on disk count. */
    public static boolean afterInterruption(BaseFiles base, BaseFiles part, Path root, TreeMetadata into)
            throws IOException, InterruptedException {
        FolderComparer disk = base.comparerAt(root);
        return merge(base, part, pair -> pair.isUnchanged() || hasArrived(pair, disk.peek(pair)), into);
    }

    /** Describes a folder by another version's index. Only the files that both have keep their identities. */
    public static void rebase(BaseFiles base, Path indexFile, TreeMetadata into) throws IOException {
        Placement.linkOrCopy(indexFile, into.index());
        try (TreeIndex index = TreeIndex.open(into.index());
                FileIdentityTable identities = FileIdentityTable.open(into.identities())) {
            for (EntryPair pair : base.pairWith(index, PathFilter.ALL)) {
                Optional<FileIdentity> identity =
                        pair.isUnchanged() ? base.identityOf(pair.former()) : Optional.empty();
                if (identity.isPresent() && pair.next() instanceof TreeEntry.File file)
                    identities.put(file.number(), identity.get());
            }
        }
    }

    private static boolean hasArrived(EntryPair pair, DiskEntry found) throws IOException, InterruptedException {
        if (!found.exists()) return pair.next() == null;
        return found.hasContentOf(pair.next()) && (found.hasModeOf(pair.any()) || !found.hasContentOf(pair.former()));
    }

    private static boolean merge(BaseFiles base, BaseFiles part, Arrived arrived, TreeMetadata into)
            throws IOException, InterruptedException {
        boolean isSingleFile = part.index().isSingleFile();
        try (ExcerptWriter index = new ExcerptWriter(into.index(), isSingleFile);
                FileIdentityTable identities = FileIdentityTable.open(into.identities())) {

            for (EntryPair pair : isSingleFile
                    ? base.pairWith(part.index(), PathFilter.ALL)
                    : EntryPair.of(base.entries(), part.entries())) {
                boolean takesNext = (pair.next() != null || part.selection().selects(pair.any())) && arrived.test(pair);
                TreeEntry entry = takesNext ? pair.next() : pair.former();
                Optional<FileIdentity> identity = takesNext ? part.identityOf(entry) : Optional.empty();
                if (identity.isEmpty() && (!takesNext || pair.isUnchanged())) identity = base.identityOf(pair.former());
                OptionalInt number = entry == null ? OptionalInt.empty() : index.add(entry);
                if (number.isPresent() && identity.isPresent()) identities.put(number.getAsInt(), identity.get());
            }
            index.finish();
        }
        try (TreeIndex merged = TreeIndex.open(into.index())) {
            return part.index().rootPath().isEmpty()
                    && !TreeDiff.between(merged, part.index()).iterator().hasNext();
        }
    }
}
