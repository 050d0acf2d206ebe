package dev.fileswarm.agent.content.store;

import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether an unfinished file is as it was when its map was written: in the same run of the machine, and not written to since.
 * After a kill it has another one, as blocks came after the map was last written; what is held is then hashed again.
 */
final class PartMark {
    static final int MAX_LENGTH = 40;

    private static final int DIGEST_BYTES = 16;

    private PartMark() {}

    /** Printable ASCII of at most {@link #MAX_LENGTH}. */
    static String of(Path data) throws IOException {
        long changedNanos =
                Files.getLastModifiedTime(data, LinkOption.NOFOLLOW_LINKS).to(TimeUnit.NANOSECONDS);
        byte[] both = (BootId.current() + " " + changedNanos).getBytes(StandardCharsets.US_ASCII);
        byte[] digest = Digest.newSha256().digest(both);
        return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
    }
}
