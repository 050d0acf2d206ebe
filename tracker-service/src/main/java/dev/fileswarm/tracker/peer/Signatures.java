package dev.fileswarm.tracker.peer;

import org.jspecify.annotations.NullMarked;

/** Checks Ed25519 signatures by keys that need not belong to a member. */
@NullMarked
public final class Signatures {
    private Signatures() {}

    /** Key and signature are in base64url. A key of small order, for which anyone can sign, verifies nothing. */
    public static boolean isValid(String key, byte[] message, String signature) {
        try {
            byte[] raw = Text.bytes(key);
            return Ed25519.verifies(Ed25519.publicKey(raw), message, Text.bytes(signature))
                    && !Ed25519.isOfSmallOrder(raw);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
