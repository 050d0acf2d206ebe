package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Serves the files of one copy by their ids: from the disk while they are unchanged, and else from a pushed copy's cache. Thread-safe. */
record CopyFiles(Opener tree, PushCache cache, BooleanSupplier mayUseCache) implements FileSource {
    interface Opener {
        ServedFilesHandle.Lease open() throws IOException;
    }

    @Override
    public Optional<FileBytes> find(ContentId id) {
        try (ServedFilesHandle.Lease lease = tree.open()) {
            return lease.files().ids().findFirst(id, file -> placeOf(lease.files(), file));
        } catch (IOException | UncheckedIOException withdrawn) {
            return Optional.empty();
        }
    }

    private Optional<FileBytes> placeOf(ServedFiles files, TreeEntry.File file) {
        try {
            // A file that was only touched is hashed here if that is quick, and otherwise by the next check of the
            // copy.
            Optional<FileBytes> unchanged =
                    files.readerOf(file, /* mayHash= */ file.sizeBytes() <= FilesRequest.MAX_FILE_BYTES);
            if (unchanged.isPresent())
                return file.isLarge() ? Optional.of(new LargeFile(tree, file, unchanged.get())) : unchanged;
            Optional<FileBytes> cached = mayUseCache.getAsBoolean() ? cache.find(files, file) : Optional.empty();
            if (cached.isPresent() || !files.isMapped(file)) return cached;
            return Optional.of((into, offset) -> readVerified(into, file.bodyOffset() + offset));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Its whole blocks are those of the body. */
    private record LargeFile(Opener tree, TreeEntry.File file, FileBytes bytes) implements FileSource.Hashed {
        @Override
        public void read(ByteBuffer into, long offset) throws IOException {
            bytes.read(into, offset);
        }

        @Override
        public byte[] blockHashes(long firstBlock, int count) throws IOException {
            try (ServedFilesHandle.Lease lease = tree.open()) {
                return lease.files().blockHashes(file.bodyOffset() / ChunkLayout.BLOCK_BYTES + firstBlock, count);
            }
        }
    }

    /** A file that a program has mapped can change under its identity, so its blocks are hashed. */
    private void readVerified(ByteBuffer into, long bodyOffset) throws IOException {
        try (ServedFilesHandle.Lease lease = tree.open()) {
            long start = bodyOffset / ChunkLayout.BLOCK_BYTES * ChunkLayout.BLOCK_BYTES;
            long end = Math.min(
                    lease.files().index().body().sizeBytes(),
                    Math.ceilDiv(bodyOffset + into.remaining(), ChunkLayout.BLOCK_BYTES) * ChunkLayout.BLOCK_BYTES);
            ByteBuffer blocks = ByteBuffer.allocate((int) (end - start));
            lease.files().read(blocks.slice(), start);
            if (!lease.files().wrongBlocks(blocks, start).isEmpty()) throw new ChunkWithdrawnException();
            into.put(blocks.slice((int) (bodyOffset - start), into.remaining()));
        }
    }
}
