package dev.fileswarm.agent.service.gateway;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A link that works.
 *
 * @param name for {@code withdraw}; no secret
 * @param subject what it opens
 * @param uses the files that guests have downloaded or uploaded; null from an agent that does not count them
 */
@NullMarked
public record GuestLink(
        String name,
        String url,
        String subject,
        Instant expires,
        @Nullable Long uses) {
    public static final String NAME_PREFIX = "link:";

    /** Whether a word is the name or the URL of a link. */
    public static boolean isNamedBy(String word) {
        return word.matches(NAME_PREFIX + "[0-9a-f]{8}|https?://.*/links/.+");
    }
}
