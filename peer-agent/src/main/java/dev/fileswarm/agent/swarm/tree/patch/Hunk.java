package dev.fileswarm.agent.swarm.tree.patch;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * A range of the new body, as its differences from ranges of the base. Hunks do not depend on each other.
 *
 * @param offset in the new body, at the start of a block
 * @param data see {@link Differences}
 */
record Hunk(long offset, int lengthBytes, List<DeltaBase.Match> matches, ByteBuffer data) {
    /** "FSPATCH" and the format's number, with which a patch begins. */
    static final long MAGIC = 0x46_53_50_41_54_43_48_01L;

    /** The base, the new bytes and their differences fit into a processor's cache together. */
    static final int MAX_BYTES = 256 << 10;

    static final int HEADER_BYTES = 8 + 4 + 4 + 4;
    static final int MATCH_BYTES = 4 + 4 + 8;

    /** Fills the start of an array with the matched bytes of the base, and with zeros between them. */
    static void predict(List<DeltaBase.Match> matches, BlockReader base, byte[] into, int lengthBytes)
            throws IOException {
        int filled = 0;
        for (DeltaBase.Match match : matches) {
            Arrays.fill(into, filled, match.offset(), (byte) 0);
            base.read(ByteBuffer.wrap(into, match.offset(), match.lengthBytes()).slice(), match.baseOffset());
            filled = match.end();
        }
        Arrays.fill(into, filled, lengthBytes, (byte) 0);
    }

    ByteBuffer toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + matches.size() * MATCH_BYTES + data.remaining());
        bytes.putLong(offset).putInt(lengthBytes).putInt(matches.size()).putInt(data.remaining());
        for (DeltaBase.Match match : matches)
            bytes.putInt(match.offset()).putInt(match.lengthBytes()).putLong(match.baseOffset());
        return bytes.put(data.duplicate()).flip();
    }
}
