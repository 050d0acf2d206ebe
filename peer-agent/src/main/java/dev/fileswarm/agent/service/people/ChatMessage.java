package dev.fileswarm.agent.service.people;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A message that this peer sent or received.
 *
 * @param id unique, and ordered by the time at which the message was sent from here or arrived here
 * @param conversation the other peer's name in lower case, or {@link #EVERYONE}
 * @param isPrivate whether it went over a private link
 * @param unreadNotice the number of its notice while it is unread; otherwise null
 */
@NullMarked
public record ChatMessage(
        String id,
        String conversation,
        String from,
        String text,
        Instant sentAt,
        boolean isPrivate,
        @Nullable Long unreadNotice) {
    /** The conversation of broadcasts. No peer can have this name. */
    public static final String EVERYONE = "*";
}
