package dev.fileswarm.agent.swarm.tree.patch;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.peer.delta.Differences;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a patch from the ranges that a scan reads, in their order of arrival. Thread-safe. */
public final class PatchWriter implements Closeable {
    /** A hunk that shrinks less is left to the download. */
    private static final double MAX_RATIO = 0.9;

    private static final class Buffers {
        final Differences codec = new Differences();
        final byte[] before = new byte[Hunk.MAX_BYTES];
        final byte[] after = new byte[Hunk.MAX_BYTES];
    }

    private final PatchPlan plan;
    private final long maxBytes;
    private final SteadyFile out;
    private final AtomicLong sizeBytes = new AtomicLong(Long.BYTES);
    private final Queue<Buffers> idle = new ConcurrentLinkedQueue<>();

    public PatchWriter(PatchPlan plan, Path file, long maxBytes) throws IOException {
        this.plan = plan;
        this.maxBytes = maxBytes;
        this.out = SteadyFile.openForWriting(Files.write(
                file, ByteBuffer.allocate(Long.BYTES).putLong(Hunk.MAGIC).array()));
    }

    /** Adds a range of a large file. It starts at a block, and ends at one or at the file's end. */
    public void add(TreeEntry.File file, long fileOffset, ByteBuffer bytes) throws IOException {
        Optional<Integer> width = plan.widthOf(file);
        if (width.isEmpty()) return;
        Buffers buffers = Objects.requireNonNullElseGet(idle.poll(), Buffers::new);
        for (int start = 0; start < bytes.limit(); start += Hunk.MAX_BYTES)
            addHunk(
                    file.bodyOffset() + fileOffset + start,
                    bytes.slice(start, Math.min(Hunk.MAX_BYTES, bytes.limit() - start)),
                    width.get(),
                    buffers);
        idle.add(buffers);
    }

    /** A file's last hunk includes the padding of its last block. */
    private void addHunk(long offset, ByteBuffer bytes, int width, Buffers buffers) throws IOException {
        long blocks = Math.ceilDiv(bytes.limit(), ChunkLayout.BLOCK_BYTES);
        int lengthBytes = (int) Math.min(blocks * ChunkLayout.BLOCK_BYTES, plan.bodyBytes() - offset);
        List<DeltaBase.Match> matches = plan.predict(offset, buffers.before, lengthBytes);
        if (matches.isEmpty()) return;
        bytes.get(0, buffers.after, 0, bytes.limit());
        Arrays.fill(buffers.after, bytes.limit(), lengthBytes, (byte) 0);
        ByteBuffer data = buffers.codec.encode(buffers.before, buffers.after, lengthBytes, width);
        if (data.remaining() > MAX_RATIO * lengthBytes) return;
        ByteBuffer hunk = new Hunk(offset, lengthBytes, matches, data).toBytes();
        long position = sizeBytes.getAndAdd(hunk.remaining());
        if (position + hunk.remaining() > maxBytes) throw new IOException("the home's disk has too little room for it");
        out.write(hunk, position);
    }

    public boolean isEmpty() {
        return sizeBytes.get() == Long.BYTES;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
