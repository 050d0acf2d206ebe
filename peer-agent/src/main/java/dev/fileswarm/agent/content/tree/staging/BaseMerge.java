package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.hash.MerkleTree;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.FileIdentity;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.IndexWriter;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Writes the {@link BaseFiles} of a folder that has files of several versions. The index describes no body. */
public final class BaseMerge {
    private final IndexWriter index;
    private final FileIdentityTable identities;
    private TreeEntry last = new TreeEntry.Folder("");

    private interface Arrived {
        boolean test(EntryPair pair) throws IOException, InterruptedException;
    }

    private BaseMerge(IndexWriter index, FileIdentityTable identities) {
        this.index = index;
        this.identities = identities;
    }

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

    private static boolean hasArrived(EntryPair pair, DiskEntry found) throws IOException, InterruptedException {
        if (!found.exists()) return pair.next() == null;
        return found.hasContentOf(pair.next()) && (found.hasModeOf(pair.any()) || !found.hasContentOf(pair.former()));
    }

    private static boolean merge(BaseFiles base, BaseFiles part, Arrived arrived, TreeMetadata into)
            throws IOException, InterruptedException {
        boolean isSingleFile = part.index().isSingleFile();
        try (IndexWriter index = new IndexWriter(into.index(), isSingleFile);
                FileIdentityTable identities = FileIdentityTable.open(into.identities())) {
            BaseMerge merge = new BaseMerge(index, identities);
            for (EntryPair pair : isSingleFile
                    ? base.pairWith(part.index(), PathFilter.ALL)
                    : EntryPair.of(base.entries(), part.entries())) {
                boolean takesNext = (pair.next() != null || part.selection().selects(pair.any())) && arrived.test(pair);
                TreeEntry entry = takesNext ? pair.next() : pair.former();
                Optional<FileIdentity> identity = takesNext ? part.identityOf(entry) : Optional.empty();
                if (identity.isEmpty() && (!takesNext || pair.isUnchanged())) identity = base.identityOf(pair.former());
                if (entry != null) merge.add(entry, identity);
            }
            index.finish(
                    isSingleFile && merge.last instanceof TreeEntry.File only
                            ? only.content().root()
                            : MerkleTree.emptyRoot());
        }
        try (TreeIndex merged = TreeIndex.open(into.index())) {
            return part.index().rootPath().isEmpty()
                    && !TreeDiff.between(merged, part.index()).iterator().hasNext();
        }
    }

    /** Adds the folders above the entry that one side has dropped, and skips an entry whose folder has become a file. */
    private void add(TreeEntry entry, Optional<FileIdentity> identity) throws IOException {
        if (!(last instanceof TreeEntry.Folder) && TreePaths.isBelow(entry.path(), last.path())) return;
        String parent = TreePaths.parent(entry.path());
        if (TreePaths.compare(last.path(), parent) < 0) add(new TreeEntry.Folder(parent), Optional.empty());
        switch (entry) {
            case TreeEntry.Folder folder -> index.addFolder(folder.path());
            case TreeEntry.Link link -> index.addLink(link.path(), link.target());
            case TreeEntry.File file -> {
                int number = index.addFile(
                        file.path(),
                        file.isExecutable(),
                        file.sizeBytes(),
                        file.content().root());
                if (identity.isPresent()) identities.put(number, identity.get());
            }
        }
        last = entry;
    }
}
