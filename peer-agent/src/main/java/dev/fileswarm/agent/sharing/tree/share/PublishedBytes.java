package dev.fileswarm.agent.sharing.tree.share;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Reads the files that a folder once had from its copies and their caches, whatever has become of them on disk. Thread-safe. */
record PublishedBytes(List<SharedTree> newestFirst) {
    static final PublishedBytes NONE = new PublishedBytes(List.of());

    static PublishedBytes at(Path folder, SharedTrees trees) {
        return new PublishedBytes(trees.all().reversed().stream()
                .filter(tree -> tree.copy().path().equals(folder.toString()))
                .toList());
    }

    /** Fills the buffer with verified bytes of a file, and returns whether a copy had them. The buffer's position stays. */
    boolean read(TreeEntry.File wanted, long offset, ByteBuffer into) {
        return newestFirst.stream().anyMatch(tree -> read(tree, wanted, offset, into));
    }

    private static boolean read(SharedTree tree, TreeEntry.File wanted, long offset, ByteBuffer into) {
        try (CopyHandle.Lease lease = tree.open()) {
            if (!(lease.copy().index().find(wanted.path()).orElse(null) instanceof TreeEntry.File file)
                    || !file.content().equals(wanted.content())) return false;
            long from = file.bodyOffset() + offset;
            long start = from - from % ChunkLayout.BLOCK_BYTES;
            long end = Math.min(
                    Math.ceilDiv(from + into.remaining(), ChunkLayout.BLOCK_BYTES) * ChunkLayout.BLOCK_BYTES,
                    tree.content().sizeBytes());
            ByteBuffer blocks = ByteBuffer.allocate((int) (end - start));
            if (!tree.readVerified(lease.copy(), blocks, start)) return false;
            into.put(into.position(), blocks, (int) (from - start), into.remaining());
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false; // the copy was withdrawn meanwhile
        }
    }

    /** Writes a whole file without syncing it, and returns whether the copies had all of it. */
    boolean extract(TreeEntry.File wanted, Path target) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(wanted.sizeBytes(), CachePlan.MAX_PIECE_BYTES));
        try (SteadyFile out = SteadyFile.openOrCreate(target)) {
            for (long at = 0; at < wanted.sizeBytes(); at += buffer.capacity()) {
                ByteBuffer part = buffer.slice(0, (int) Math.min(buffer.capacity(), wanted.sizeBytes() - at));
                if (!read(wanted, at, part)) return false;
                out.write(part, at);
            }
            return true;
        }
    }
}
