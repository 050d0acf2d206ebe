package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.signing.Text;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The name of an ephemeral member ends in a part of its key, so that no later machine gets the same one. */
@NullMarked
public final class EphemeralName {
    private static final int SUFFIX_LENGTH = 8;
    private static final int MAX_STEM_LENGTH = 23;

    private EphemeralName() {}

    /** Appends the key's suffix, unless the name already has it. */
    public static PeerName of(PeerName requested, byte[] key) {
        String suffix = "-"
                + Text.of(key)
                        .substring(0, SUFFIX_LENGTH)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[-_]", "0");
        if (requested.lowerCase().endsWith(suffix)) return requested;
        String stem = requested.value();
        return new PeerName(stem.substring(0, Math.min(stem.length(), MAX_STEM_LENGTH)) + suffix);
    }
}
