package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of a client's file, which the client wants compared with an upload. The boundaries are fixed, so a request costs little,
 * and a client cannot guess another guest's file byte by byte.
 */
record Block(long start, long end, Digest sha256) {
    static final String HEADER = "Fileswarm-Compare";

    private static final int BYTES = 8 << 20;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final Pattern FORMAT = Pattern.compile("([0-9]{1,18})-([0-9]{1,18}) ([0-9a-f]{64})");

    static Block parse(String text) throws Refusal {
        Matcher fields = FORMAT.matcher(text);
        if (!fields.matches() || Long.parseLong(fields.group(1)) % BYTES != 0)
            throw new Refusal(
                    400,
                    "the header " + HEADER + " is malformed",
                    "send \"START-END SHA256\", where START is a multiple of " + BYTES);
        return new Block(
                Long.parseLong(fields.group(1)), Long.parseLong(fields.group(2)), Digest.parse(fields.group(3)));
    }

    /** Fails unless this is a whole block of an upload that has so many bytes, or its last one. */
    void requireWithin(long offset) throws Refusal {
        if (start > end || end != Math.min(start + BYTES, offset))
            throw new Refusal(409, "that block does not end at byte " + end, "ask for the upload's offset with HEAD");
    }

    boolean isIn(Path file) throws IOException {
        MessageDigest hash = Digest.newSha256();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (SteadyFile in = SteadyFile.openForReading(file)) {
            for (long at = start; at < end; at += BUFFER_BYTES) {
                in.read(buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - at)), at);
                hash.update(buffer.flip());
            }
        }
        return sha256.matches(hash.digest(), 0);
    }
}
