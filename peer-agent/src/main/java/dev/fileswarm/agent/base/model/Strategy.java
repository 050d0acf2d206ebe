package dev.fileswarm.agent.base.model;

import static dev.fileswarm.protocol.InvalidValue.quote;
import static dev.fileswarm.protocol.rollout.MoveAttributes.BATCH;
import static dev.fileswarm.protocol.rollout.MoveAttributes.CANARY;
import static dev.fileswarm.protocol.rollout.MoveAttributes.CANARY_GROUP;
import static dev.fileswarm.protocol.rollout.MoveAttributes.MAX_SOAK;
import static dev.fileswarm.protocol.rollout.MoveAttributes.PAUSE;
import static dev.fileswarm.protocol.rollout.MoveAttributes.SOAK;
import static dev.fileswarm.protocol.rollout.MoveAttributes.TOGETHER;

import dev.fileswarm.protocol.name.Label;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a tag's subscribers switch to a version. It is signed as attributes of the tag's move.
 *
 * @param canary the subscribers that switch first, as a count ({@code 2}), a share ({@code 10%}) or a group ({@code @gpu})
 * @param together whether every subscriber stages the version before any switches
 * @param batch how many subscribers may be switching at once, as a count or a share; null for all
 * @param pause whether the rollout waits for a promotion after the canaries
 * @param soakSeconds how long the canaries must be live and healthy before the rollout goes on; 0 for no soak
 */
@NullMarked
public record Strategy(
        @Nullable String canary, boolean together, @Nullable String batch, boolean pause, long soakSeconds) {
    private static final Pattern SIZE = Pattern.compile("[1-9][0-9]{0,5}|([1-9][0-9]?|100)%");
    private static final Pattern GROUP = Pattern.compile("@" + Label.FORM);
    private static final String RENEWED_BATCH = "renewed-batch";
    private static final List<String> KEYS = List.of(CANARY, CANARY_GROUP, TOGETHER, BATCH, PAUSE, SOAK);

    /** Every subscriber switches as soon as it has the version. */
    public static final Strategy NONE = new Strategy(null, false);

    /** @throws IllegalArgumentException stating the rule that the values break */
    public Strategy {
        if (canary != null && canary.startsWith("@")) canary = requireGroup(canary.toLowerCase(Locale.ROOT));
        else requireSize(CANARY, canary);
        requireSize(BATCH, batch);
        if (pause && canary == null && batch == null)
            throw new IllegalArgumentException("a rollout pauses after its canaries, and this one has none");
        if (soakSeconds < 0 || soakSeconds > MAX_SOAK.toSeconds())
            throw new IllegalArgumentException("a soak lasts from 1 second to 30 days");
        if (soakSeconds > 0 && canary == null && batch == null)
            throw new IllegalArgumentException("a rollout soaks on its canaries, and this one has none");
    }

    /** A strategy without a soak. */
    public Strategy(@Nullable String canary, boolean together, @Nullable String batch, boolean pause) {
        this(canary, together, batch, pause, 0);
    }

    /** A strategy without batches or a pause. */
    public Strategy(@Nullable String canary, boolean together) {
        this(canary, together, null, false);
    }

    /** Whether a move with these attributes has a strategy, well-formed or not. Any other is released at once. */
    public static boolean presentIn(Map<String, String> attributes) {
        return KEYS.stream().anyMatch(attributes::containsKey);
    }

    /** Whether a move with these attributes has this strategy. */
    public boolean isThatOf(Map<String, String> attributes) {
        Map<String, String> own = attributes();
        return KEYS.stream().allMatch(key -> Objects.equals(own.get(key), attributes.get(key)));
    }

    /** The group of the canaries, without its {@code @}. */
    public Optional<String> canaryGroup() {
        return Optional.ofNullable(canary).filter(text -> text.startsWith("@")).map(text -> text.substring(1));
    }

    /** This strategy, with the batch size of another move if it has none of its own. */
    public Strategy keepingBatchOf(Map<String, String> attributes) {
        String kept = attributes.getOrDefault(BATCH, attributes.getOrDefault(RENEWED_BATCH, ""));
        return batch == null && SIZE.matcher(kept).matches()
                ? new Strategy(canary, together, kept, pause, soakSeconds)
                : this;
    }

    /** The attributes of a move that repeats a released one. They gate nothing, but keep the batch size for a rollback. */
    public Map<String, String> attributesOfRenewal() {
        return batch == null ? Map.of() : Map.of(RENEWED_BATCH, batch);
    }

    /** The attributes of a move. The first batch is the default for {@code canary}. */
    public Map<String, String> attributes() {
        Map<String, String> attributes = new HashMap<>();
        String first = canary != null ? canary : batch;
        if (first != null) attributes.put(CANARY, canaryGroup().isPresent() ? "1" : first);
        canaryGroup().ifPresent(group -> attributes.put(CANARY_GROUP, group));
        if (together) attributes.put(TOGETHER, "true");
        if (batch != null) attributes.put(BATCH, batch);
        if (pause) attributes.put(PAUSE, "true");
        if (soakSeconds > 0) attributes.put(SOAK, Long.toString(soakSeconds));
        return Map.copyOf(attributes);
    }

    /** The attributes of a rollback. It has no soak, and canaries only on request, because their failure would halt it. */
    public Map<String, String> attributesOfRollback() {
        Map<String, String> attributes = new HashMap<>(attributes());
        if (canary == null && !pause) attributes.remove(CANARY);
        attributes.remove(SOAK);
        return Map.copyOf(attributes);
    }

    private static void requireSize(String what, @Nullable String size) {
        if (size == null || SIZE.matcher(size).matches()) return;
        throw new IllegalArgumentException("invalid " + what + " size " + quote(size)
                + ": expected a number of machines from 1 to 999999, or a percentage from 1% to 100%");
    }

    private static String requireGroup(String group) {
        if (GROUP.matcher(group).matches()) return group;
        throw new IllegalArgumentException(
                "invalid group " + quote(group) + ": expected @ and 1 to 32 letters, digits, '.', '_' or '-'");
    }
}
