package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Asks for files of an artifact by their ids. The answer is a run of {@link Blocks}, which ends with the first frame that does not consist
 * of whole blocks.
 *
 * @param route where the answer is to travel
 * @param artifact the id under which the artifact's files are held, which the sender follows
 */
@NullMarked
public record FilesRequest(int request, Route route, ContentId artifact, Kind kind, List<ContentId> files)
        implements Frame {
    public static final int MAX_FILES = 6_000;

    /** A larger file is fetched as a content of its own. */
    public static final int MAX_FILE_BYTES = 8 << 20;

    public static final int MAX_HISTORY_BYTES = 32 << 20;

    static final int ID_BYTES = Digest.BYTES + Long.BYTES;

    private static final long MAX_TOTAL_BYTES = 2L * MAX_FILE_BYTES;

    /** What the answer has for each file, after a byte that is 1 if the file is held, and otherwise 0. */
    public enum Kind {
        /** Nothing more. */
        LIST,
        /** The bytes of a held file, and then a byte that is 0 if the file has changed meanwhile, and otherwise 1. */
        BYTES,
        /** The cut list of the only file. */
        CUTS,

        /** The records of the history that the asking machine may have. The only file is the artifact's own id. */
        HISTORY
    }

    public FilesRequest {
        files = List.copyOf(files);
        Check.range("route", route.id(), 0, Long.MAX_VALUE);
        Check.range("count", files.size(), 1, kind == Kind.CUTS || kind == Kind.HISTORY ? 1 : MAX_FILES);
        if (kind == Kind.BYTES) {
            files.forEach(file -> Check.range("size", file.sizeBytes(), 1, MAX_FILE_BYTES));
            Check.range("total size", totalBytes(files), 1, MAX_TOTAL_BYTES);
        }
    }

    /** No honest answer has more blocks. */
    public int maxBlocks() {
        long dataBytes = switch (kind) {
            case LIST -> 0;
            case BYTES -> totalBytes(files);
            case HISTORY -> MAX_HISTORY_BYTES;
            case CUTS -> totalBytes(files) / 200 + 100; // a piece of 4 KiB takes 10 bytes
        };
        return (int) Math.min(1 << 30, (dataBytes + 2L * files.size()) / ChunkLayout.BLOCK_BYTES + 1);
    }

    /** Whether the answer fits into one frame, and so may overtake others. */
    public boolean isShort() {
        return maxBlocks() <= Blocks.MAX_BLOCKS;
    }

    private static long totalBytes(List<ContentId> files) {
        return files.stream().mapToLong(ContentId::sizeBytes).sum();
    }
}
