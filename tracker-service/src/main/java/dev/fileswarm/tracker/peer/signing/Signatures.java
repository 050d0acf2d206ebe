package dev.fileswarm.tracker.peer.signing;

import dev.fileswarm.protocol.signing.PeerKey;
import org.jspecify.annotations.NullMarked;

/** Checks Ed25519 signatures by keys that need not belong to a member. */
@NullMarked
public final class Signatures {
    private Signatures() {}

    /** Key and signature are in base64url. A key of small order, for which anyone can sign, verifies nothing. */
    public static boolean isValid(String key, byte[] message, String signature) {
        try {
            PeerKey parsed = PeerKey.parse(key);
            return parsed.verifies(message, signature) && !Ed25519.isOfSmallOrder(parsed.toBytes());
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
