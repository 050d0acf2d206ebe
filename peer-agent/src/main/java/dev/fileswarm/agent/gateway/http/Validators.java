package dev.fileswarm.agent.gateway.http;

import java.time.Instant;
import java.util.stream.Stream;
import org.eclipse.jetty.http.DateGenerator;
import org.eclipse.jetty.http.HttpDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the conditional headers of RFC 9110.
 *
 * @param etag with its quotes
 * @param modified null if there is no time
 */
record Validators(String etag, @Nullable Instant modified) {
    /** Drops a time in the future, which RFC 9110 forbids. */
    Validators {
        if (modified != null && modified.isAfter(Instant.now())) modified = null;
    }

    /**
     * Sets the validators on the response, and returns whether the client's copy is current, in which case the status is 304.
     *
     * @throws Refusal if a precondition fails
     */
    boolean answerIfNotModified(Exchange exchange) throws Refusal {
        exchange.setHeader("ETag", etag);
        if (modified != null) exchange.setHeader("Last-Modified", DateGenerator.formatDate(modified));
        boolean isExpected = exchange.header("If-Match")
                .map(list -> tags(list).anyMatch(tag -> tag.equals("*") || matchesStrongly(tag)))
                .or(() -> exchange.header("If-Unmodified-Since").map(date -> !isModifiedAfter(date)))
                .orElse(true);
        if (!isExpected) throw new Refusal(412, "the file has changed", "");
        boolean isCurrent = exchange.header("If-None-Match")
                .map(list -> tags(list)
                        .anyMatch(tag -> tag.equals("*") || opaque(tag).equals(opaque(etag))))
                .or(() -> exchange.header("If-Modified-Since").map(this::isModifiedAt))
                .orElse(false);
        if (isCurrent) exchange.setStatus(304);
        return isCurrent;
    }

    /** Whether a range continues the copy that the client has. */
    boolean allowsRange(Exchange exchange) {
        return exchange.header("If-Range")
                .map(given -> matchesStrongly(given) || isModifiedAt(given))
                .orElse(true);
    }

    private boolean matchesStrongly(String tag) {
        return tag.equals(etag) && !tag.startsWith("W/");
    }

    /** A later date comes from another clock, so only an equal one proves an equal file. */
    private boolean isModifiedAt(String date) {
        return modified != null && HttpDateTime.parseToEpoch(date) == modified.getEpochSecond() * 1_000;
    }

    private boolean isModifiedAfter(String date) {
        long millis = HttpDateTime.parseToEpoch(date);
        return modified != null && millis >= 0 && modified.getEpochSecond() * 1_000 > millis;
    }

    private static Stream<String> tags(String list) {
        return Stream.of(list.split(",")).map(String::strip);
    }

    private static String opaque(String tag) {
        return tag.startsWith("W/") ? tag.substring(2) : tag;
    }
}
