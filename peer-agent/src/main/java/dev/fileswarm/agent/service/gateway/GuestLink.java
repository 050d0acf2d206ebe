package dev.fileswarm.agent.service.gateway;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A link that works.
 *
 * @param name for {@code withdraw}; no secret
 * @param subject what it opens
 */
@NullMarked
public record GuestLink(String name, String url, String subject, Instant expires) {
    public static final String NAME_PREFIX = "link:";

    /** Whether a word is the name or the URL of a link. */
    public static boolean isNamedBy(String word) {
        return word.matches(NAME_PREFIX + "[0-9a-f]{8}|https?://.*/links/.+");
    }
}
