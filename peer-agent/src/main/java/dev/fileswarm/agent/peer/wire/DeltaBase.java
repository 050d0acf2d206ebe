package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The content against which a {@link Request} may be answered, and where it resembles the requested blocks.
 *
 * @param content in the standard layout
 * @param marginBlocks how many blocks on either side of a match a dictionary includes
 * @param matches in ascending order, without overlap
 */
@NullMarked
public record DeltaBase(ContentId content, int marginBlocks, List<Match> matches) {
    public static final int MAX_MARGIN_BLOCKS = 16;
    public static final int MAX_MATCHES = 256;

    private static final int MAX_REQUEST_BYTES = Request.MAX_BLOCKS * ChunkLayout.BLOCK_BYTES;

    /**
     * A range of the requested bytes that resembles a range of the base.
     *
     * @param offset from the first requested byte
     */
    public record Match(int offset, int lengthBytes, long baseOffset) {
        static final int BYTES = 4 + 4 + 8;

        public int end() {
            return offset + lengthBytes;
        }
    }

    public DeltaBase {
        if (!canBe(content))
            throw Check.unexpected(
                    "base", "the standard layout", content.layout().kind());
        Check.range("margin", marginBlocks, 0, MAX_MARGIN_BLOCKS);
        Check.range("matches", matches.size(), 1, MAX_MATCHES);
        matches = List.copyOf(matches);
        int end = 0;
        for (Match match : matches) {
            Check.range("match offset", match.offset(), end, MAX_REQUEST_BYTES - 1);
            Check.range("match length", match.lengthBytes(), 1, MAX_REQUEST_BYTES - match.offset());
            Check.range("base offset", match.baseOffset(), 0, content.sizeBytes() - match.lengthBytes());
            end = match.end();
        }
    }

    /** Only in the standard layout does every block start at a multiple of the block size. */
    public static boolean canBe(ContentId content) {
        return content.layout().kind() == ChunkLayout.Kind.STANDARD;
    }
}
