package dev.fileswarm.agent.content.tree.scan;

import static dev.fileswarm.agent.base.model.ChunkLayout.BLOCK_BYTES;

import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TreeIndex;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The second pass of a scan: divides the draft's segments into tasks for all cores, and reuses the unchanged ones. */
final class BodyHashing {
    /** 8 MiB: the share of a large file that one task reads. */
    private static final int TASK_BLOCKS = 512;

    private final SourceFiles files;
    private final BlockHashFile blockHashes;
    private final BlockHashFile fileRoots;
    private final @Nullable PreviousScan previous;
    private final ProgressCounter progress;
    private final AtomicLong bytesRead = new AtomicLong();
    private final Iterator<Segment> segments;
    private Iterator<Task> tasksOfSegment = Collections.emptyIterator();

    private interface Task {
        void run(SegmentHasher hasher) throws IOException;
    }

    /** @param fileRoots receives the root of each non-empty file's id, by file number */
    BodyHashing(
            TreeIndex draft,
            SourceFiles files,
            BlockHashFile blockHashes,
            BlockHashFile fileRoots,
            @Nullable PreviousScan previous,
            HashProgress listener) {
        this.files = files;
        this.blockHashes = blockHashes;
        this.fileRoots = fileRoots;
        this.previous = previous;
        this.progress = new ProgressCounter(draft.totalFileBytes(), listener);
        this.segments = draft.segments().iterator();
    }

    /** Returns the number of bytes read. Progress also counts the bytes that are reused. */
    long run() throws IOException, InterruptedException {
        ParallelTasks.<Task>run("scan", this::nextTask, () -> {
            SegmentHasher hasher = new SegmentHasher(files, blockHashes, fileRoots);
            return task -> task.run(hasher);
        });
        return bytesRead.get();
    }

    private @Nullable Task nextTask() throws IOException {
        if (tasksOfSegment.hasNext()) return tasksOfSegment.next();
        if (!segments.hasNext()) return null;
        Segment segment = segments.next();
        boolean isLarge = segment.files().getFirst().isLarge();
        PreviousScan cache = previous;
        if (cache != null) {
            Optional<Segment> earlier = cache.findUnchanged(segment, files);
            if (earlier.isPresent() && (isLarge || earlier.get().paddingBytes() == segment.paddingBytes())) {
                return hasher -> reuse(cache, earlier.get(), segment, hasher);
            }
        }
        BlockHasher.expect(segment.fileBytes());
        if (!isLarge) return hasher -> hashPack(segment, hasher);
        tasksOfSegment = tasksOfLargeFile(segment);
        return tasksOfSegment.next();
    }

    private void hashPack(Segment pack, SegmentHasher hasher) throws IOException {
        hasher.hashPack(pack);
        countRead(pack.fileBytes());
    }

    /** The task that finishes last completes the file. */
    private Iterator<Task> tasksOfLargeFile(Segment large) {
        long wholeBlocks = large.fileBytes() / BLOCK_BYTES;
        Holes holes = files.holesOf(large.files().getFirst());
        AtomicLong remainingBlocks = new AtomicLong(wholeBlocks);
        return LongStream.iterate(0, first -> first < wholeBlocks, first -> first + TASK_BLOCKS)
                .<Task>mapToObj(first -> hasher -> {
                    int count = (int) Math.min(TASK_BLOCKS, wholeBlocks - first);
                    hasher.hashBlocks(large, holes, first, count);
                    countRead((long) count * BLOCK_BYTES);
                    if (remainingBlocks.addAndGet(-count) == 0) countRead(hasher.hashTail(large));
                })
                .iterator();
    }

    private void reuse(PreviousScan cache, Segment earlier, Segment segment, SegmentHasher hasher) throws IOException {
        blockHashes.copyFrom(cache.blockHashes(), earlier.firstBlock(), segment.firstBlock(), segment.blockCount());
        hasher.storeRoots(
                segment,
                earlier.files().stream().map(file -> file.content().root()).toList());
        // A large file that has become the last segment, or ceased to be, differs in the padding of its last block.
        if (earlier.paddingBytes() != segment.paddingBytes()) bytesRead.addAndGet(hasher.hashTail(segment));
        progress.add(segment.fileBytes());
    }

    private void countRead(long bytes) {
        bytesRead.addAndGet(bytes);
        progress.add(bytes);
    }
}
