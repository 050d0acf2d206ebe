package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Compares a snapshot with the space that its disk has before the copying starts. */
final class SnapshotSpace {
    /** Other file systems may compress or deduplicate, so only writing shows what fits. */
    private static final Set<String> UNCOMPRESSED = Set.of("ext2", "ext3", "ext4", "xfs", "tmpfs");

    private final Source source;
    private final SnapshotTarget target;
    private final TreeIndex draft;
    private final Path folder;
    private final long freeBytes;

    SnapshotSpace(Source source, SnapshotTarget target, TreeIndex draft) {
        this.source = source;
        this.target = target;
        this.draft = draft;
        this.folder = target.root().resolveSibling(".").normalize();
        this.freeBytes = DiskRoom.freeBytes(folder);
    }

    /** Fails only if the snapshot cannot fit, even in the blocks that are reserved for root. */
    void require() throws IOException {
        if (DiskRoom.fits(folder, draft.totalFileBytes())) return;
        long neededBytes = minimumBytes();
        target.room().make(folder, neededBytes);
        if (!DiskRoom.fitsForRoot(folder, neededBytes)
                && UNCOMPRESSED.contains(Files.getFileStore(folder).type()))
            throw new StoreException(
                    StoreException.Kind.DISK_FULL,
                    folder,
                    "not enough space for a snapshot in " + folder + sizes("at least", neededBytes),
                    "free some space");
    }

    /** Adds the sizes to a failure that a full disk has caused. */
    IOException explain(IOException failure) {
        if (failure instanceof ScanException) return failure;
        StoreException known = StoreException.of(failure, "write the snapshot in", folder);
        if (known.kind() != StoreException.Kind.DISK_FULL) return failure;
        return new StoreException(
                known.kind(), folder, known.problem() + sizes("up to", draft.totalFileBytes()), known.advice());
    }

    private String sizes(String bound, long neededBytes) {
        return " (" + bound + " " + PlainFiles.size(neededBytes) + " needed, " + PlainFiles.size(freeBytes) + " free)";
    }

    private long minimumBytes() throws IOException {
        long bytes = 0;
        for (TreeEntry.File file : draft.files()) {
            if (file.sizeBytes() == 0 || target.base().mayLink(file)) continue;
            Path original = source.locate(file.path());
            // The first file stands for the small ones, of which there may be millions.
            if ((bytes == 0 || file.isLarge()) && canClone(original)) return 0;
            bytes += file.sizeBytes() - Holes.of(original, file.sizeBytes()).totalBytes();
        }
        return bytes;
    }

    private boolean canClone(Path original) throws IOException {
        Path probe = folder.resolve("clone-probe");
        try {
            return Disk.current().tryClone(original, probe);
        } finally {
            Files.deleteIfExists(probe);
        }
    }
}
