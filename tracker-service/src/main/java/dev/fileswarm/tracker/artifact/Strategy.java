package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.Label;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of a tag move that say how it is rolled out.
 *
 * @param canary {@code N} or {@code P%}: how many subscribers switch first
 * @param canaryGroup the group whose subscribers are the canaries; it overrides the size in {@code canary}
 * @param soakSeconds how long the canaries must be live and healthy before the rollout goes on
 * @param pause whether the rollout waits for a promotion after the canaries
 * @param batch {@code N} or {@code P%}: how many subscribers may be switching at once
 * @param together whether every online subscriber stages the version before any switches
 * @param previous the tag's last good version before the move
 */
public record Strategy(
        @Nullable String canary,
        @Nullable String canaryGroup,
        @Nullable Long soakSeconds,
        boolean pause,
        @Nullable String batch,
        boolean together,
        @Nullable Long previous,
        boolean rollback) {
    private static final long MAX_SOAK_SECONDS = MoveAttributes.MAX_SOAK.toSeconds();

    private static final Rule CANARY = new Rule(
            MoveAttributes.CANARY, "[1-9][0-9]{0,8}|([1-9][0-9]?|100)%", "a number from 1, or a share from 1% to 100%");
    private static final Rule CANARY_GROUP =
            new Rule(MoveAttributes.CANARY_GROUP, Label.FORM, "a group's name in lower case, without '@'");
    private static final Rule SOAK = new Rule(
            MoveAttributes.SOAK, "[1-9][0-9]{0,6}", "a number of seconds from 1 to " + MAX_SOAK_SECONDS + " (30 days)");
    private static final Rule PAUSE = new Rule(MoveAttributes.PAUSE, "true", "'true', or be left out");
    private static final Rule BATCH = new Rule(MoveAttributes.BATCH, CANARY.pattern(), CANARY.expected());
    private static final Rule TOGETHER = new Rule(MoveAttributes.TOGETHER, "true", "'true', or be left out");
    private static final Rule PREVIOUS =
            new Rule(MoveAttributes.PREVIOUS, "[1-9][0-9]{0,15}", "a version number, such as 7");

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
        String soak = SOAK.validValue(attributes);
        boolean rollback = "true".equals(attributes.get(MoveAttributes.ROLLBACK));
        return new Strategy(
                CANARY.validValue(attributes),
                CANARY_GROUP.validValue(attributes),
                soak == null || rollback ? null : Long.valueOf(soak),
                PAUSE.validValue(attributes) != null,
                BATCH.validValue(attributes),
                TOGETHER.validValue(attributes) != null,
                previous == null ? null : Long.valueOf(previous),
                rollback);
    }

    /** Returns the attributes of a requested tag move, or an empty map if it has none. */
    static Map<String, String> requireValid(String field, @Nullable Map<String, String> requested) {
        Map<String, String> attributes = Attributes.requireValid(field, requested);
        for (Rule rule : List.of(CANARY, CANARY_GROUP, SOAK, PAUSE, BATCH, TOGETHER, PREVIOUS)) {
            if (attributes.containsKey(rule.key()) && rule.validValue(attributes) == null) {
                throw ProblemException.invalid(field + "." + rule.key(), "must be " + rule.expected());
            }
        }
        Strategy strategy = of(attributes);
        if (strategy.soakSeconds != null && strategy.soakSeconds > MAX_SOAK_SECONDS) {
            throw ProblemException.invalid(field + "." + SOAK.key(), "must be " + SOAK.expected());
        }
        if (strategy.rollback && attributes.containsKey(SOAK.key())) {
            throw ProblemException.invalid(field + "." + SOAK.key(), "must be left out in a rollback");
        }
        if (strategy.lacksCanary()) {
            throw ProblemException.invalid(
                    field + "." + CANARY.key(),
                    "is needed with canary-group, soak, pause and, except in a rollback, batch");
        }
        return attributes;
    }

    /** A move that can halt must have canaries. The batches of a rollback never halt. */
    private boolean lacksCanary() {
        return canary == null && (canaryGroup != null || soakSeconds != null || pause || stopsAtAnyFailure());
    }

    /** Whether the failure of any subscriber, and not only of a canary, keeps the others from switching. */
    public boolean stopsAtAnyFailure() {
        return batch != null && !rollback;
    }

    /** How many of this many subscribers may be switching at once. A percentage is rounded down, but not to zero. */
    public int batchAmong(int subscribers) {
        if (batch == null) return subscribers;
        return batch.endsWith("%") ? Math.max(1, subscribers * percent(batch) / 100) : Integer.parseInt(batch);
    }

    /** The number of canaries to choose from this many subscribers. A percentage is rounded up. */
    public int canariesAmong(int subscribers) {
        if (canary == null) return 0;
        if (!canary.endsWith("%")) return Math.min(subscribers, Integer.parseInt(canary));
        return Math.ceilDiv(subscribers * percent(canary), 100);
    }

    private static int percent(String share) {
        return Integer.parseInt(share, 0, share.length() - 1, 10);
    }
}
