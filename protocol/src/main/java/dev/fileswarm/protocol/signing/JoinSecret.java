package dev.fileswarm.protocol.signing;

import dev.fileswarm.protocol.content.Digest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * The secret of a join link: 24 random characters and a checksum of four. With the checksum, an agent detects a truncated or
 * mistyped link before it contacts the tracker.
 */
public final class JoinSecret {
    public static final int LENGTH = 28;

    private static final int RANDOM_BYTES = 18;
    private static final int RANDOM_CHARACTERS = 24;
    private static final int CHECK_BYTES = 3;
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{" + LENGTH + "}");

    /** Tells an agent to forget the secret once it has a name. */
    private static final String INVITATION_PREFIX = "inv_";

    private JoinSecret() {}

    /** A new secret for an invitation. It is as long as the standing secret. */
    public static String forInvitation(SecureRandom source) {
        return forInvitation(random(source));
    }

    private static String forInvitation(String random) {
        return withCheck(INVITATION_PREFIX + random.substring(INVITATION_PREFIX.length()));
    }

    /** The invitation's secret for the text of a tracker's {@code --invitation-file}. A secret from a join link stays as it is. */
    public static String derivedFrom(String text) {
        if (isWhole(text)) return text;
        return forInvitation(hashOf("fileswarm/1 invitation\n" + text, RANDOM_BYTES));
    }

    /** Whether the text has the form of an invitation's secret, which no session's token has. */
    public static boolean isOfInvitation(String text) {
        return text.startsWith(INVITATION_PREFIX) && isWhole(text);
    }

    /** Whether the text is a secret with the right check characters. */
    public static boolean isWhole(String text) {
        return FORM.matcher(text).matches() && text.equals(withCheck(text.substring(0, RANDOM_CHARACTERS)));
    }

    /** A new secret without its check characters. */
    public static String random(SecureRandom source) {
        byte[] bytes = new byte[RANDOM_BYTES];
        source.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    public static String withCheck(String random) {
        return random + hashOf(random, CHECK_BYTES);
    }

    private static String hashOf(String text, int bytes) {
        return Base64.getUrlEncoder()
                .encodeToString(Arrays.copyOf(Digest.sha256(text).toBytes(), bytes));
    }
}
