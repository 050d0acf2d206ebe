package dev.fileswarm.tracker.shared;

import dev.fileswarm.protocol.InvalidValue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;

/**
 * The lists that come in pages. Where a page ended is opaque to the client, and good for its own list alone: the list's name and
 * the sort key of the page's last item, right behind which the next page begins.
 */
public enum Cursor {
    PEERS,
    OFFERS,
    CONTENTS,
    BANS,
    MEMBERS,
    INVITATIONS,
    AUDIT,
    BLOCKS,
    MESSAGES,
    ARTIFACTS,
    VERSIONS,
    TAGS,
    MIRROR_RECORDS,
    SUBSCRIPTIONS,
    ASSIGNMENTS,
    ROLLOUTS,
    SUBSCRIBERS,
    PATHS,
    FOLDER_ENTRIES,
    MISSING_LISTINGS;

    public static final int MAX_TEXT = 2_048;

    private final String start = name().toLowerCase(Locale.ROOT) + "\0";

    /** What a client sends for the page that begins behind {@code key}. */
    public String behind(String key) {
        byte[] bytes = (start + key).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The key that the page begins behind; null for the first one, which has no cursor. */
    public String key(String text) {
        if (text == null) return null;
        if (text.length() > MAX_TEXT) throw invalid();
        try {
            String whole = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)))
                    .toString();
            if (whole.startsWith(start)) return whole.substring(start.length());
        } catch (CharacterCodingException | IllegalArgumentException e) {
            // Refused below.
        }
        throw invalid();
    }

    /** Like {@link #key}, for a list that is sorted by a positive number. */
    public long number(String text) {
        String key = key(text);
        if (!key.matches("[1-9][0-9]{0,17}")) throw invalid();
        return Long.parseLong(key);
    }

    public static InvalidValue invalid() {
        return new InvalidValue(
                "Invalid cursor in 'after'. Use the 'next' value of the previous page of this list, or" + " omit it.");
    }
}
