package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.hash.BatchHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A receiver's last check. Verified chunks prove the body, but not that the index describes it truthfully: the file ids could
 * be wrong, and the padding, which a receiver does not store but serves as zeros, could hold other bytes.
 */
public final class BodyCheck {
    private static final int BATCH_FILES = 128;
    private static final Set<OpenOption> READING = Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);

    private final TreeIndex index;
    private final Path root;
    private final BlockHashFile blockHashes;
    private final PathFilter filter;
    private final ProvenFiles proven;
    private final ProgressCounter progress;
    private final Iterator<TreeEntry.File> files;
    private long bodyEnd;

    /** @param paddedBlocks the blocks that end with padding */
    private record Batch(List<TreeEntry.File> files, List<Long> paddedBlocks) {}

    private BodyCheck(
            TreeIndex index,
            Path root,
            BlockHashFile blockHashes,
            PathFilter filter,
            ProvenFiles proven,
            HashProgress listener) {
        this.index = index;
        this.root = root;
        this.blockHashes = blockHashes;
        this.filter = filter;
        this.proven = proven;
        this.progress = new ProgressCounter(filter.bytesOf(index), listener);
        this.files = index.files().iterator();
    }

    /**
     * Checks the selected files on every core. Unproven small files are read; of a large file only the last block is. A single-file
     * tree needs no check beyond that of {@link TreeIndex#open}.
     *
     * @param root the staged folder, holding the verified bytes of the selected files
     * @param blockHashes holds the hashes of the chunks that cover the selected files
     * @throws InvalidIndexException naming a file whose id, or the padding after which, disagrees with the body
     */
    public static void verify(
            TreeIndex index,
            Path root,
            BlockHashFile blockHashes,
            PathFilter filter,
            ProvenFiles proven,
            HashProgress progress)
            throws IOException, InterruptedException {
        if (index.isSingleFile() && index.rootPath().isEmpty()) return;
        BodyCheck check = new BodyCheck(index, root, blockHashes, filter, proven, progress);
        ParallelTasks.<Batch>run("body-check", check::nextBatch, () -> {
            BatchHasher hasher = new BatchHasher();
            return batch -> check.check(batch, hasher);
        });
    }

    private @Nullable Batch nextBatch() {
        if (!files.hasNext()) return null;
        Batch batch = new Batch(new ArrayList<>(), new ArrayList<>());
        for (int count = 0; count < BATCH_FILES && files.hasNext(); count++) {
            TreeEntry.File file = files.next();
            if (file.bodyOffset() > bodyEnd) batch.paddedBlocks().add(bodyEnd / ChunkLayout.BLOCK_BYTES);
            bodyEnd = file.bodyEnd();
            if (file.sizeBytes() > 0 && filter.selects(file)) batch.files().add(file);
        }
        return batch;
    }

    private void check(Batch batch, BatchHasher hasher) throws IOException {
        List<TreeEntry.File> unproven =
                batch.files().stream().filter(file -> !proven.contains(file)).toList();
        for (TreeEntry.File file : unproven) {
            if (!file.isLarge()) hasher.add((into, offset) -> read(file, into, offset), (int) file.sizeBytes());
        }
        Iterator<Digest> smallRoots = hasher.finish().iterator();
        for (TreeEntry.File file : unproven) {
            Digest found = file.isLarge() ? rootOfLarge(file) : smallRoots.next();
            if (!found.equals(file.content().root())) throw InvalidIndexException.wrongFileId(file);
        }
        for (long block : batch.paddedBlocks()) checkPadding(block);
        progress.add(batch.files().stream().mapToLong(TreeEntry.File::sizeBytes).sum());
    }

    private Digest rootOfLarge(TreeEntry.File file) throws IOException {
        ByteBuffer tail = ByteBuffer.allocate((int) (file.sizeBytes() % ChunkLayout.BLOCK_BYTES));
        readEnd(file, tail, tail.capacity());
        return blockHashes.fileRoot(file, tail.array());
    }

    /** Rebuilds the block with zero padding. A block that an unselected file shares is not on disk, and is skipped. */
    private void checkPadding(long block) throws IOException {
        long start = block * ChunkLayout.BLOCK_BYTES;
        List<TreeEntry.File> inBlock = index.filesIn(start, ChunkLayout.BLOCK_BYTES);
        if (!inBlock.stream().allMatch(filter::selects)) return;
        byte[] expected = blockHashes.read(block, 1);
        if (Arrays.equals(expected, new byte[Digest.BYTES]))
            return; // its chunk was not fetched whole, and is not served
        ByteBuffer bytes = ByteBuffer.allocate(ChunkLayout.BLOCK_BYTES);
        for (TreeEntry.File file : inBlock) {
            readEnd(file, bytes, (int) (file.bodyEnd() - Math.max(start, file.bodyOffset())));
        }
        if (!Arrays.equals(Digest.newSha256().digest(bytes.array()), expected)) {
            throw new InvalidIndexException(
                    "the padding after " + TreePaths.quote(inBlock.getLast().path()) + " in the body is not all zeros");
        }
    }

    /** Appends the last bytes of a file to the buffer. */
    private void readEnd(TreeEntry.File file, ByteBuffer into, int length) throws IOException {
        read(file, into.limit(into.position() + length), file.sizeBytes() - length);
    }

    private void read(TreeEntry.File file, ByteBuffer into, long offset) throws IOException {
        Path path = BodyRange.locate(index, root, file);
        long end = offset + into.remaining();
        try (FileChannel channel = FileChannel.open(path, READING)) {
            while (into.hasRemaining()) {
                if (channel.read(into, end - into.remaining()) < 0) {
                    throw new EOFException(path + " is shorter than its " + file.sizeBytes() + " bytes");
                }
            }
        }
    }
}
