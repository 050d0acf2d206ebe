package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.base.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Who has the page open, while the agent runs.
 *
 * <p>A link to the page carries a code that opens it once: other users of the machine can see what a browser is started with. If
 * one of them was quicker, the second use of the code ends what the first had opened (as RFC 6749, section 4.1.2, has it for
 * authorization codes). Thread-safe.
 */
final class PageSessions {
    private static final long CODE_LIFE_NANOS = Duration.ofMinutes(10).toNanos();

    /** A page looks at the agent each second, and one that nobody sees once a minute, for browsers hold it back. */
    private static final long USE_NANOS = Duration.ofSeconds(90).toNanos();

    private final Clock clock;
    private final Map<String, Link> links = new HashMap<>(); // guarded by this

    PageSessions(Clock clock) {
        this.clock = clock;
    }

    private static final class Link {
        private final long madeNanos;
        private long lastUseNanos;
        private boolean isUsed;
        private String token; // null before it is used, and when it was used twice

        Link(long madeNanos) {
            this.madeNanos = madeNanos;
        }
    }

    /** @return the code of a new link */
    synchronized String link() {
        links.values().removeIf(link -> !link.isUsed && isOld(link));
        String code = LocalApiAddress.newToken();
        links.put(code, new Link(clock.nanos()));
        return code;
    }

    /**
     * @param shown the token of a session that whoever comes has already; the one that this link has opened stays so
     * @return the token of a new session; empty where the code is wrong, old, or was used by somebody else
     */
    synchronized Optional<String> open(String code, String shown) {
        Link link = links.get(code);
        if (link == null || !link.isUsed && isOld(link)) return Optional.empty();
        if (shown.equals(link.token)) return Optional.of(shown);
        link.token = link.isUsed ? null : LocalApiAddress.newToken();
        link.isUsed = true;
        link.lastUseNanos = clock.nanos();
        return Optional.ofNullable(link.token);
    }

    synchronized boolean isOpen(String token) {
        for (Link link : links.values()) {
            if (!token.equals(link.token)) continue;
            link.lastUseNanos = clock.nanos();
            return true;
        }
        return false;
    }

    /** Whether somebody has the page open now. */
    synchronized boolean areInUse() {
        return links.values().stream()
                .anyMatch(link -> link.token != null && clock.nanos() - link.lastUseNanos < USE_NANOS);
    }

    private boolean isOld(Link link) {
        return clock.nanos() - link.madeNanos > CODE_LIFE_NANOS;
    }
}
