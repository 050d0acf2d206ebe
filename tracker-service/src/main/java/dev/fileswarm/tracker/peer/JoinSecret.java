package dev.fileswarm.tracker.peer;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * Random characters, and four that are worked out from them: whoever is given a link that was cut or mistyped sees it before
 * anybody is asked.
 */
public final class JoinSecret {
    private static final int RANDOM_BYTES = 18;
    private static final int CHECK_BYTES = 3;

    /** Tells an agent to forget the secret once it has a name. */
    private static final String INVITATION_PREFIX = "inv_";

    private JoinSecret() {}

    /** A new secret for an invitation. It is as long as the standing secret, which released agents require. */
    public static String forInvitation() {
        return withCheck(INVITATION_PREFIX + random().substring(INVITATION_PREFIX.length()));
    }

    static String random() {
        return Text.of(Text.random(RANDOM_BYTES));
    }

    static String withCheck(String random) {
        return random + Text.of(Arrays.copyOf(sha256(random), CHECK_BYTES));
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.US_ASCII));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
