package dev.fileswarm.agent.fleet.subscription.state;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.artifact.SignedTag;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.rollout.Phase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An assignment whose signatures have been verified.
 *
 * @param counter with {@code attempt}, identifies the try; a failure holds until one of them changes
 * @param attributes those of the move
 * @param fallback the signed last good version, if this machine may need it before the release; otherwise null
 */
public record Goal(
        ArtifactVersion version,
        long counter,
        int attempt,
        boolean maySwitch,
        Phase phase,
        Map<String, String> attributes,
        @Nullable ArtifactVersion fallback) {

    /** No rollout has this attempt, so the failure of a pin never counts for a move. */
    private static final int PINNED_ATTEMPT = -1;

    public static Goal of(Assignment assignment, ArtifactVersion version) {
        return new Goal(
                version,
                assignment.move().counter(),
                assignment.attempt(),
                assignment.maySwitch(),
                assignment.phase(),
                assignment.move().attributes(),
                null);
    }

    /** A version that the user has chosen. Each version is a try of its own. */
    public static Goal pinned(ArtifactVersion version) {
        return new Goal(
                version, version.number(), PINNED_ATTEMPT, /* maySwitch= */ true, Phase.RELEASED, Map.of(), null);
    }

    boolean isHalted() {
        return phase == Phase.HALTED;
    }

    /** Whether the rollout stands still until a person acts. */
    public boolean isHeld() {
        return isHalted() || phase == Phase.PAUSED;
    }

    boolean isCanary() {
        return maySwitch && phase == Phase.CANARY;
    }

    /** Whether only canaries have switched so far. */
    boolean isAtCanaries() {
        return phase == Phase.CANARY || phase == Phase.PAUSED;
    }

    /** Whether the rollout is not released, and this is its last good version. */
    boolean fallsBackTo(long number) {
        return !isReleased() && !isRollback() && previous().equals(Optional.of(number));
    }

    /** The last good version, if a machine may have to switch to it. A halted rollback still gives a new machine its target. */
    public Optional<Long> neededFallback(boolean lacksVersion) {
        if (isRollback()) return Optional.of(version.number()).filter(_ -> isHalted() && lacksVersion);
        return previous().filter(_ -> isHeld() || (!isReleased() && lacksVersion));
    }

    public Goal withFallback(ArtifactVersion lastGood) {
        return new Goal(version, counter, attempt, maySwitch, phase, attributes, lastGood);
    }

    boolean isReleased() {
        return phase == Phase.RELEASED;
    }

    /** The tag's last good version before this move. */
    Optional<Long> previous() {
        return SignedTag.previousIn(attributes).map(Reference.Version::number);
    }

    /** The last good version for a machine that comes from the given one. In a rollback, that is the rollback's target. */
    Optional<Long> lastGood(@Nullable Long from) {
        boolean isUnmarkedRollback = previous().isEmpty() && from != null && version.number() < from;
        return isRollback() || isUnmarkedRollback ? Optional.of(version.number()) : previous();
    }

    boolean isInBatches() {
        return attributes.containsKey(MoveAttributes.BATCH);
    }

    /** Before 0.5.0, only a rollback with a strategy is marked. */
    boolean isRollback() {
        return attributes.containsKey(MoveAttributes.ROLLBACK);
    }

    /** Whether this pins another version than that of a switch, or is a later move that goes back from it. */
    boolean undoes(FolderRecord.Switch change) {
        if (attempt == PINNED_ATTEMPT) return version.number() != change.version();
        return counter > Math.abs(change.counter())
                && (version.number() < change.version() || (isRollback() && version.number() != change.version()));
    }

    boolean halts(FolderRecord.Switch change) {
        return isHalted() && change.version() == version.number();
    }

    public boolean isSameTry(Goal other) {
        return counter == other.counter && attempt == other.attempt;
    }

    /** Whether {@code rollout retry} has been run since the former goal. */
    public boolean retries(@Nullable Goal former) {
        return former != null && counter == former.counter && attempt > former.attempt;
    }

    /** Whether the version should be downloaded now. */
    boolean needs(ArtifactVersion candidate) {
        return isSame(fallback, candidate) || (!isHalted() && isSame(version, candidate));
    }

    private static boolean isSame(@Nullable ArtifactVersion needed, ArtifactVersion candidate) {
        return needed != null
                && needed.number() == candidate.number()
                && needed.tree().equals(candidate.tree());
    }

    /** The versions that retention must leave alone. */
    Set<Long> versionNumbers() {
        return fallback == null ? Set.of(version.number()) : Set.copyOf(List.of(version.number(), fallback.number()));
    }
}
