package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.problem.ProblemException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a tag move that say how it is rolled out.
 *
 * @param canary {@code N} or {@code P%}: how many subscribers switch first
 * @param together whether every online subscriber stages the version before any switches
 * @param previous the tag's last good version before the move
 */
public record Strategy(
        @Nullable String canary, boolean together, @Nullable Long previous) {
    private static final Rule CANARY =
            new Rule("canary", "[1-9][0-9]{0,8}|([1-9][0-9]?|100)%", "a number from 1, or a share from 1% to 100%");
    private static final Rule TOGETHER = new Rule("together", "true", "'true', or be left out");
    private static final Rule PREVIOUS = new Rule("previous", "[1-9][0-9]{0,15}", "a version number, such as 7");

    private record Rule(String key, String pattern, String expected) {
        @Nullable
        String validValue(Map<String, String> attributes) {
            String value = attributes.get(key);
            return value != null && value.matches(pattern) ? value : null;
        }
    }

    /** Ignores malformed values, which a tracker without rollouts may have stored. */
    public static Strategy of(Map<String, String> attributes) {
        String previous = PREVIOUS.validValue(attributes);
        return new Strategy(
                CANARY.validValue(attributes),
                TOGETHER.validValue(attributes) != null,
                previous == null ? null : Long.valueOf(previous));
    }

    /** Returns the attributes of a requested tag move, or an empty map if it has none. */
    static Map<String, String> requireValid(String field, @Nullable Map<String, String> requested) {
        Map<String, String> attributes = Attributes.requireValid(field, requested);
        for (Rule rule : List.of(CANARY, TOGETHER, PREVIOUS)) {
            if (attributes.containsKey(rule.key()) && rule.validValue(attributes) == null) {
                throw ProblemException.invalid(field + "." + rule.key(), "must be " + rule.expected());
            }
        }
        return attributes;
    }

    /** The number of canaries to choose from this many subscribers. A percentage is rounded up. */
    public int canariesAmong(int subscribers) {
        if (canary == null) return 0;
        if (!canary.endsWith("%")) return Math.min(subscribers, Integer.parseInt(canary));
        return Math.ceilDiv(subscribers * Integer.parseInt(canary, 0, canary.length() - 1, 10), 100);
    }
}
