package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A tag's recent moves as the tracker reports them, and the good versions that follow from them. A move is good if it was
 * released and, if it had subscribers, became live on more of them than it failed on. No signature has been checked.
 *
 * <p>A version that was rolled back is no longer good, however the rollback ended. Only a later move to it can change that.
 *
 * @param moves newest first, starting with the tag's current move
 */
@NullMarked
public record TagHistory(List<Move> moves) {
    /**
     * One signed move.
     *
     * @param outcome not signed
     * @param removed whether the version has been removed since
     * @param phase the last phase of its rollout
     */
    public record Move(
            long counter,
            long version,
            Map<String, String> attributes,
            String signature,
            Outcome outcome,
            boolean removed,
            @Nullable Instant startedAt,
            @Nullable Phase phase,
            int subscribers,
            int live,
            int failed,
            int unhealthy,
            @Nullable Long soakSeconds,
            @Nullable Long soakRemainingSeconds) {
        public Move {
            Required.field("attributes", attributes);
            Required.field("signature", signature);
            Required.field("outcome", outcome);
        }

        /** A move at a tracker that knows neither health nor soaks. */
        public Move(
                long counter,
                long version,
                Map<String, String> attributes,
                String signature,
                Outcome outcome,
                boolean removed,
                @Nullable Instant startedAt,
                @Nullable Phase phase,
                int subscribers,
                int live,
                int failed) {
            this(
                    counter,
                    version,
                    attributes,
                    signature,
                    outcome,
                    removed,
                    startedAt,
                    phase,
                    subscribers,
                    live,
                    failed,
                    0,
                    null,
                    null);
        }

        private Optional<Long> previous() {
            return SignedTag.previousIn(attributes).map(Reference.Version::number);
        }
    }

    /** A good version, and the move that signs it: as its own version, or as its {@code previous}. */
    public record GoodVersion(long number, Move signedBy) {}

    public TagHistory {
        if (moves.isEmpty()) throw new IllegalArgumentException("a tag has at least one move");
    }

    /** The candidates for the {@code previous} of the next move, newest first. */
    public List<GoodVersion> goodVersions() {
        return goodVersionsFrom(0);
    }

    /** The candidates for a rollback, newest first. Empty after a rollback, so that repeating one changes nothing. */
    public List<GoodVersion> rollbackTargets() {
        List<GoodVersion> earlier = goodVersionsFrom(lastChange() + 1);
        boolean isBack = !earlier.isEmpty()
                && earlier.getFirst().number() == moves.getFirst().version();
        return isBack || endsWithRollback() ? List.of() : earlier;
    }

    /** The candidates for a rollback that may follow another one, newest first. */
    public List<GoodVersion> furtherTargets() {
        return goodVersionsFrom(1).stream()
                .filter(good -> good.number() != moves.getFirst().version())
                .toList();
    }

    /** The versions that a halt and the next rollback would return to. */
    public List<Long> waysBack() {
        return Stream.concat(
                        moves.getFirst().previous().stream(),
                        furtherTargets().stream().limit(1).map(GoodVersion::number))
                .toList();
    }

    /** The attributes of a move that is not a rollback. */
    public static Map<String, String> attributesOfMove(long version, Strategy strategy, Optional<Long> lastGood) {
        Map<String, String> attributes = new HashMap<>(strategy.attributes());
        lastGood.filter(number -> number != version)
                .ifPresent(number -> attributes.put(MoveAttributes.PREVIOUS, number.toString()));
        return attributes;
    }

    /** A rollback signs no {@code previous}, because subscribers would switch to that version at a halt. */
    public static Map<String, String> attributesOfRollback(Strategy strategy) {
        Map<String, String> attributes = new HashMap<>(strategy.attributesOfRollback());
        attributes.put(MoveAttributes.ROLLBACK, "true");
        return attributes;
    }

    /** The attributes with which an owner's new key repeats a verified move. */
    public static Map<String, String> attributesOfRenewal(SignedTag move) {
        Map<String, String> attributes =
                new HashMap<>(Strategy.NONE.keepingBatchOf(move.attributes()).attributesOfRenewal());
        attributes.put(SignedTag.RENEWAL, "true");
        move.previous()
                .ifPresent(previous -> attributes.put(MoveAttributes.PREVIOUS, Long.toString(previous.number())));
        return attributes;
    }

    public boolean endsWithRollback() {
        return isRollback(moves.get(lastChange()));
    }

    /** The index of the newest move that is not a renewal. */
    private int lastChange() {
        int index = 0;
        while (index < moves.size() - 1 && moves.get(index).attributes().containsKey(SignedTag.RENEWAL)) index++;
        return index;
    }

    /** Publishers before 0.5.0 mark only a rollback with a strategy. Any other returns to an earlier version and signs no {@code previous}. */
    public boolean isRollback(Move move) {
        if (move.attributes().containsKey(MoveAttributes.ROLLBACK)) return true;
        if (move.attributes().containsKey(SignedTag.RENEWAL)) return false;
        return move.previous().isEmpty()
                && moves.stream()
                        .filter(earlier -> earlier.counter() < move.counter())
                        .anyMatch(earlier -> earlier.version() == move.version()
                                || earlier.previous().equals(Optional.of(move.version())));
    }

    /** Whether a later rollback has left this move's version. */
    public boolean isRolledBack(Move move) {
        return IntStream.rangeClosed(1, moves.indexOf(move))
                .anyMatch(i -> moves.get(i).version() == move.version() && isLeftByRollback(i));
    }

    private boolean isLeftByRollback(int index) {
        Move next = moves.get(index - 1);
        return next.version() != moves.get(index).version() && isRollback(next);
    }

    /**
     * Skips the moves between a rollback and its target, and the versions that were rolled back. A marked rollback's target and the
     * oldest move's {@code previous} were good when they were signed, so they stand for moves that the tracker does not have.
     */
    private List<GoodVersion> goodVersionsFrom(int first) {
        List<GoodVersion> good = new ArrayList<>();
        Set<Long> rolledBack = new HashSet<>();
        Long returnedTo = null;
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i);
            if (i > 0 && isLeftByRollback(i)) rolledBack.add(move.version());
            if (returnedTo != null && returnedTo != move.version()) continue;
            returnedTo = isRollback(move) ? Long.valueOf(move.version()) : null;
            boolean isGood = move.outcome() == Outcome.GOOD || move.attributes().containsKey(MoveAttributes.ROLLBACK);
            if (i >= first && isGood && !move.removed() && !rolledBack.contains(move.version()))
                good.add(new GoodVersion(move.version(), move));
        }
        Move oldest = moves.getLast();
        if (returnedTo == null || oldest.previous().equals(Optional.of(returnedTo)))
            oldest.previous()
                    .filter(number -> !rolledBack.contains(number))
                    .ifPresent(number -> good.add(new GoodVersion(number, oldest)));
        return good;
    }
}
