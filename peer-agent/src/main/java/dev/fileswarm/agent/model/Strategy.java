package dev.fileswarm.agent.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a tag's subscribers switch to a version. It is signed as attributes of the tag's move.
 *
 * @param canary how many subscribers switch first, as a count ({@code 2}) or a share ({@code 10%}); null for no canaries
 * @param together whether every subscriber stages the version before any switches
 */
@NullMarked
public record Strategy(@Nullable String canary, boolean together) {
    private static final Pattern CANARY_SIZE = Pattern.compile("[1-9][0-9]{0,5}|([1-9][0-9]?|100)%");
    private static final String CANARY = "canary";
    private static final String TOGETHER = "together";

    /** Every subscriber switches as soon as it has the version. */
    public static final Strategy NONE = new Strategy(null, false);

    /** @throws IllegalArgumentException stating the rule, if the canary size is malformed */
    public Strategy {
        if (canary != null && !CANARY_SIZE.matcher(canary).matches()) {
            throw new IllegalArgumentException("invalid canary size " + Reference.quote(canary)
                    + ": expected a number of machines from 1 to 999999, or a percentage from 1% to 100%");
        }
    }

    /**
     * Reads the strategy from a move's attributes.
     *
     * @throws IllegalArgumentException if the canary size is malformed
     */
    public static Strategy of(Map<String, String> attributes) {
        return new Strategy(attributes.get(CANARY), "true".equals(attributes.get(TOGETHER)));
    }

    /** Whether a move with these attributes has a strategy, well-formed or not. Only such a rollout can halt. */
    public static boolean presentIn(Map<String, String> attributes) {
        return attributes.containsKey(CANARY) || attributes.containsKey(TOGETHER);
    }

    /** Whether a move with these attributes has this strategy. */
    public boolean isThatOf(Map<String, String> attributes) {
        return Objects.equals(canary, attributes.get(CANARY)) && together == attributes.containsKey(TOGETHER);
    }

    /** The attributes that {@link #of} reads. */
    public Map<String, String> attributes() {
        Map<String, String> attributes = new HashMap<>();
        if (canary != null) attributes.put(CANARY, canary);
        if (together) attributes.put(TOGETHER, "true");
        return Map.copyOf(attributes);
    }
}
