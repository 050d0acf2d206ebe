package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.content.Digest;
import java.util.Arrays;

/**
 * Random characters, and four that are worked out from them: whoever is given a link that was cut or mistyped sees it before
 * anybody is asked.
 */
public final class JoinSecret {
    private static final int RANDOM_BYTES = 18;
    private static final int RANDOM_CHARACTERS = 24;
    private static final int CHECK_BYTES = 3;

    /** Tells an agent to forget the secret once it has a name. */
    private static final String INVITATION_PREFIX = "inv_";

    private JoinSecret() {}

    /** A new secret for an invitation. It is as long as the standing secret, which released agents require. */
    public static String forInvitation() {
        return forInvitation(random());
    }

    private static String forInvitation(String random) {
        return withCheck(INVITATION_PREFIX + random.substring(INVITATION_PREFIX.length()));
    }

    /** The invitation's secret for the text of a file. Agents derive the same, so the text needs no check characters. */
    public static String derivedFrom(String text) {
        if (text.equals(withCheck(text.substring(0, RANDOM_CHARACTERS)))) return text;
        return forInvitation(Text.of(Arrays.copyOf(Digest.sha256("fileswarm/1 invitation\n" + text).toBytes(), RANDOM_BYTES)));
    }

    /** Whether the text has the form of an invitation's secret, which no session's token has. */
    static boolean isOfInvitation(String text) {
        return text.startsWith(INVITATION_PREFIX)
                && text.length() > RANDOM_CHARACTERS
                && text.equals(withCheck(text.substring(0, RANDOM_CHARACTERS)));
    }

    static String random() {
        return Text.of(Text.random(RANDOM_BYTES));
    }

    static String withCheck(String random) {
        return random + Text.of(Arrays.copyOf(Digest.sha256(random).toBytes(), CHECK_BYTES));
    }
}
