package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.model.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A tag's recent moves as the tracker reports them, and the good versions that follow from them. A move is good if it was
 * released and, if it had subscribers, became live on more of them than it failed on. No signature has been checked.
 *
 * @param moves newest first, starting with the tag's current move
 */
@NullMarked
public record TagHistory(List<Move> moves) {
    /**
     * One signed move.
     *
     * @param outcome {@code good}, {@code failed} or {@code unfinished}; not signed
     * @param removed whether the version has been removed since
     */
    public record Move(
            long counter,
            long version,
            Map<String, String> attributes,
            String signature,
            String outcome,
            boolean removed) {
        static final String GOOD = "good";

        public Move {
            Required.field("attributes", attributes);
            Required.field("signature", signature);
            Required.field("outcome", outcome);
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
        List<GoodVersion> earlier = goodVersionsFrom(1);
        boolean isBack = !earlier.isEmpty()
                && earlier.getFirst().number() == moves.getFirst().version();
        return isBack || endsWithRollback() ? List.of() : earlier;
    }

    /** Only a rollback with a strategy is marked. Any other returns to an earlier version and signs no {@code previous}. */
    public boolean endsWithRollback() {
        Move current = moves.getFirst();
        if (current.previous().isPresent()) return current.attributes().containsKey(SignedTag.ROLLBACK);
        return moves.stream()
                .skip(1)
                .anyMatch(move ->
                        move.version() == current.version() || move.previous().equals(Optional.of(current.version())));
    }

    /** The oldest move's {@code previous} stands for the moves that the tracker does not have. */
    private List<GoodVersion> goodVersionsFrom(int first) {
        List<GoodVersion> good = new ArrayList<>();
        for (Move move : moves.subList(first, moves.size())) {
            if (move.outcome().equals(Move.GOOD) && !move.removed()) good.add(new GoodVersion(move.version(), move));
        }
        Move oldest = moves.getLast();
        oldest.previous().ifPresent(number -> good.add(new GoodVersion(number, oldest)));
        return good;
    }
}
