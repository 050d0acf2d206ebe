package dev.fileswarm.agent.peer.delta;

import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The blocks of a base against which one frame is encoded. Both ends derive them from the request. */
final class BaseWindow {
    /** A frame reads no more of its base than the largest request reads of its content. */
    static final int MAX_BYTES = Request.MAX_BLOCKS * ChunkLayout.BLOCK_BYTES;

    /** Zeros before the blocks, so that zstd never takes them for a trained dictionary. */
    private static final int PREFIX_BYTES = 8;

    /** Whole blocks of the base. */
    record Extent(long start, long end) {
        static Extent around(DeltaBase.Match match, int marginBlocks, ContentId base) {
            long first = match.baseOffset() / ChunkLayout.BLOCK_BYTES - marginBlocks;
            long end = Math.ceilDiv(match.baseOffset() + match.lengthBytes(), ChunkLayout.BLOCK_BYTES) + marginBlocks;
            return new Extent(
                    Math.max(0, first * ChunkLayout.BLOCK_BYTES),
                    Math.min(base.sizeBytes(), end * ChunkLayout.BLOCK_BYTES));
        }

        int lengthBytes() {
            return Math.toIntExact(end - start);
        }
    }

    /** With offsets from the start of the frame. */
    private final List<DeltaBase.Match> matches;

    private final List<Extent> extents;
    private final byte[] bytes;
    private final int windowBytes;

    private BaseWindow(List<DeltaBase.Match> matches, List<Extent> extents, byte[] bytes, int windowBytes) {
        this.matches = matches;
        this.extents = extents;
        this.bytes = bytes;
        this.windowBytes = windowBytes;
    }

    /** Reads the window of a frame over the workspace's former one. Empty if the frame has no match, or if the window is too large or not held. */
    static Optional<BaseWindow> read(
            BaseContent base,
            Request request,
            int firstBlock,
            int sizeBytes,
            DeltaBlocks.Method method,
            Workspace workspace)
            throws IOException {
        DeltaBase named = request.base().orElseThrow();
        long frameOffset = ((long) firstBlock - request.run().firstBlock()) * ChunkLayout.BLOCK_BYTES;
        List<DeltaBase.Match> matches = clip(named.matches(), frameOffset, sizeBytes);
        List<Extent> extents =
                extentsOf(matches, method == DeltaBlocks.Method.DICTIONARY ? named.marginBlocks() : 0, base.id());
        int windowBytes = extents.stream().mapToInt(Extent::lengthBytes).sum();
        if (windowBytes == 0 || windowBytes > MAX_BYTES) return Optional.empty();
        if (!extents.stream().allMatch(extent -> base.holds(extent.start(), extent.end()))) return Optional.empty();

        byte[] bytes = workspace.window(PREFIX_BYTES + windowBytes);
        int position = PREFIX_BYTES;
        for (Extent extent : extents) {
            base.read(ByteBuffer.wrap(bytes, position, extent.lengthBytes()), extent.start());
            position += extent.lengthBytes();
        }
        return Optional.of(new BaseWindow(matches, extents, bytes, windowBytes));
    }

    private static List<DeltaBase.Match> clip(List<DeltaBase.Match> matches, long frameOffset, int sizeBytes) {
        List<DeltaBase.Match> clipped = new ArrayList<>();
        for (DeltaBase.Match match : matches) {
            long start = Math.max(match.offset(), frameOffset);
            long end = Math.min(match.end(), frameOffset + sizeBytes);
            if (start >= end) continue;
            clipped.add(new DeltaBase.Match(
                    (int) (start - frameOffset), (int) (end - start), match.baseOffset() + start - match.offset()));
        }
        return clipped;
    }

    /** In ascending order, and merged where they touch. */
    private static List<Extent> extentsOf(List<DeltaBase.Match> matches, int marginBlocks, ContentId base) {
        List<Extent> sorted = matches.stream()
                .map(match -> Extent.around(match, marginBlocks, base))
                .sorted(Comparator.comparingLong(Extent::start))
                .toList();
        List<Extent> merged = new ArrayList<>();
        for (Extent next : sorted) {
            Extent first = !merged.isEmpty() && merged.getLast().end() >= next.start() ? merged.removeLast() : next;
            merged.add(new Extent(first.start(), Math.max(first.end(), next.end())));
        }
        return merged;
    }

    int checksum() {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, PREFIX_BYTES, windowBytes);
        return (int) checksum.getValue();
    }

    byte[] dictionary() {
        return Arrays.copyOf(bytes, PREFIX_BYTES + windowBytes);
    }

    /** Sets each matched byte of a frame to its byte of the base, and the others to zero. */
    void predict(byte[] frame, int sizeBytes) {
        int end = 0;
        for (DeltaBase.Match match : matches) {
            Arrays.fill(frame, end, match.offset(), (byte) 0);
            System.arraycopy(bytes, positionOf(match.baseOffset()), frame, match.offset(), match.lengthBytes());
            end = match.end();
        }
        Arrays.fill(frame, end, sizeBytes, (byte) 0);
    }

    /** XORs each matched byte of a frame with its byte of the base. */
    void xorInto(byte[] frame) {
        for (DeltaBase.Match match : matches) {
            BytePlanes.xor(bytes, positionOf(match.baseOffset()), frame, match.offset(), match.lengthBytes());
        }
    }

    private int positionOf(long baseOffset) {
        int position = PREFIX_BYTES;
        for (Extent extent : extents) {
            if (baseOffset < extent.end()) return position + (int) (baseOffset - extent.start());
            position += extent.lengthBytes();
        }
        throw new IllegalArgumentException("outside the window: " + baseOffset);
    }
}
