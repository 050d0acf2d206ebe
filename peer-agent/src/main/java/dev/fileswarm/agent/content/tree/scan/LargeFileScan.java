package dev.fileswarm.agent.content.tree.scan;

import static dev.fileswarm.protocol.content.ChunkLayout.BLOCK_BYTES;

import dev.fileswarm.agent.content.hash.BlockHasher;
import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.hash.Zeros;
import dev.fileswarm.agent.content.tree.Segment;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.cuts.Chunker;
import dev.fileswarm.agent.content.tree.cuts.Span;
import dev.fileswarm.agent.content.tree.cuts.SpanReader;
import dev.fileswarm.protocol.content.Digest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Hashes and copies the windows of one large file, which several threads add in any order. The last one completes the file. */
final class LargeFileScan implements Closeable {
    private final Segment segment;
    private final TreeEntry.File file;
    private final SourceFiles files;
    private final ScanOutputs outputs;
    private final Holes holes;
    private final SnapshotWriter.@Nullable OpenFile copy;
    private final AtomicLong remainingBytes;

    /** The bytes after the last whole block. Published to the completing thread through {@link #remainingBytes}. */
    private final byte[] tail;

    /** A span that is being read. It has a descriptor of its own, so that the kernel sees a sequential reader. */
    record OpenSpan(LargeFileScan scan, SourceFiles.OpenFile source, SpanReader reader) {}

    LargeFileScan(Segment segment, SourceFiles files, ScanOutputs outputs) throws IOException {
        this.segment = segment;
        this.file = segment.files().getFirst();
        this.files = files;
        this.outputs = outputs;
        this.holes = files.holesOf(file);
        this.remainingBytes = new AtomicLong(file.sizeBytes());
        this.tail = new byte[(int) (file.sizeBytes() % BLOCK_BYTES)];
        this.copy = outputs.snapshot() == null ? null : outputs.snapshot().begin(file);
    }

    TreeEntry.File file() {
        return file;
    }

    OpenSpan open(Span span) throws IOException {
        if (span.start() > 0) files.requireUnchanged(file); // so that a huge file fails early
        Chunker chunker = outputs.cuts() == null ? null : outputs.cuts().chunkerOf(file, span);
        SourceFiles.OpenFile source = files.open(file);
        return new OpenSpan(this, source, new SpanReader(holes.addTo(source), span, chunker));
    }

    /** Returns whether this window completed and closed the file. */
    boolean add(SpanReader.Window window, ByteBuffer bytes, SegmentHasher hasher) throws IOException {
        byte[] hashes = window.isHole() ? Zeros.blockHashes(window.lengthBytes()) : hashWholeBlocks(bytes);
        outputs.blockHashes().write(segment.firstBlock() + window.offset() / BLOCK_BYTES, hashes);
        if (!window.isHole()) outputs.observer().read(file, window.offset(), bytes.slice(0, window.lengthBytes()));
        if (copy != null && !window.isHole()) copy.write(bytes, window.offset());
        if (remainingBytes.addAndGet(-window.lengthBytes()) > 0) return false;
        close();
        Digest root = hasher.hashTail(segment, tail);
        if (outputs.snapshot() != null) outputs.snapshot().end(file, root);
        return true;
    }

    private byte[] hashWholeBlocks(ByteBuffer bytes) {
        int blocks = bytes.limit() / BLOCK_BYTES;
        if (bytes.limit() > blocks * BLOCK_BYTES) bytes.get(blocks * BLOCK_BYTES, tail);
        byte[] hashes = new byte[blocks * Digest.BYTES];
        try (BlockHasher hasher = BlockHasher.borrow()) {
            hasher.hash(bytes.slice(0, blocks * BLOCK_BYTES), hashes, 0);
        }
        return hashes;
    }

    @Override
    public void close() throws IOException {
        if (copy != null) copy.close();
    }
}
