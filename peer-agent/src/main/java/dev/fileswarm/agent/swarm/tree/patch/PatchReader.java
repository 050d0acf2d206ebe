package dev.fileswarm.agent.swarm.tree.patch;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the hunks of an untrusted patch while it arrives. Not thread-safe. */
final class PatchReader {
    private final BlockReader patch;
    private final long sizeBytes;
    private final long bodyBytes;
    private final long baseBytes;
    private long position;
    private long coveredBytes;

    PatchReader(BlockReader patch, long sizeBytes, long bodyBytes, long baseBytes) {
        this.patch = patch;
        this.sizeBytes = sizeBytes;
        this.bodyBytes = bodyBytes;
        this.baseBytes = baseBytes;
    }

    /** Returns null if the first bytes of the patch hold no further whole hunk. */
    @Nullable
    Hunk next(long arrivedBytes) throws IOException {
        if (position == 0) {
            if (!has(Long.BYTES, arrivedBytes)) return null;
            require(read(0, Long.BYTES).getLong() == Hunk.MAGIC, "it has an unknown format");
            position = Long.BYTES;
        }
        if (position == sizeBytes || !has(Hunk.HEADER_BYTES, arrivedBytes)) return null;
        ByteBuffer header = read(position, Hunk.HEADER_BYTES);
        long offset = header.getLong();
        int lengthBytes = header.getInt();
        int matchCount = header.getInt();
        int dataBytes = header.getInt();
        requireBlocks(offset, lengthBytes);
        require(
                matchCount >= 0 && matchCount <= DeltaBase.MAX_MATCHES && dataBytes >= 0 && dataBytes <= Hunk.MAX_BYTES,
                "a part is too large");
        int restBytes = matchCount * Hunk.MATCH_BYTES + dataBytes;
        if (!has(Hunk.HEADER_BYTES + restBytes, arrivedBytes)) return null;
        ByteBuffer rest = read(position + Hunk.HEADER_BYTES, restBytes);
        position += Hunk.HEADER_BYTES + restBytes;
        coveredBytes += lengthBytes;
        require(coveredBytes <= bodyBytes, "its parts overlap"); // bounds the work that a small patch can cause
        return new Hunk(offset, lengthBytes, readMatches(rest, matchCount, lengthBytes), rest.slice());
    }

    private void requireBlocks(long offset, int lengthBytes) throws IOException {
        require(
                lengthBytes > 0 && lengthBytes <= Hunk.MAX_BYTES && offset >= 0 && offset <= bodyBytes - lengthBytes,
                "a part lies outside the body");
        require(
                offset % ChunkLayout.BLOCK_BYTES == 0
                        && (lengthBytes % ChunkLayout.BLOCK_BYTES == 0 || offset + lengthBytes == bodyBytes),
                "a part splits a block");
    }

    private List<DeltaBase.Match> readMatches(ByteBuffer from, int count, int hunkBytes) throws IOException {
        List<DeltaBase.Match> matches = new ArrayList<>();
        for (int end = 0; matches.size() < count; end = matches.getLast().end()) {
            DeltaBase.Match match = new DeltaBase.Match(from.getInt(), from.getInt(), from.getLong());
            require(
                    match.offset() >= end
                            && match.lengthBytes() > 0
                            && match.lengthBytes() <= hunkBytes - match.offset(),
                    "a match lies outside its part");
            require(
                    match.baseOffset() >= 0 && match.baseOffset() <= baseBytes - match.lengthBytes(),
                    "a match lies outside the base");
            matches.add(match);
        }
        return matches;
    }

    private boolean has(int bytes, long arrivedBytes) throws IOException {
        require(position + bytes <= sizeBytes, "it is truncated");
        return position + bytes <= arrivedBytes;
    }

    private ByteBuffer read(long offset, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        patch.read(buffer, offset);
        return buffer.clear();
    }

    private static void require(boolean condition, String problem) throws IOException {
        if (!condition) throw new IOException("the patch is malformed: " + problem);
    }
}
