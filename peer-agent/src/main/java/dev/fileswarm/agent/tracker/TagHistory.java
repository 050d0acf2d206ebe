package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.model.Reference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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
     * @param phase the last phase of its rollout
     */
    public record Move(
            long counter,
            long version,
            Map<String, String> attributes,
            String signature,
            String outcome,
            boolean removed,
            @Nullable Instant startedAt,
            @Nullable String phase,
            int subscribers,
            int live,
            int failed) {
        static final String GOOD = "good";
        private static final String FAILED = "failed";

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

    public boolean endsWithRollback() {
        return isRollback(moves.getFirst());
    }

    /** Only a rollback with a strategy is marked. Any other returns to an earlier version and signs no {@code previous}. */
    public boolean isRollback(Move move) {
        if (move.attributes().containsKey(SignedTag.ROLLBACK)) return true;
        return move.previous().isEmpty()
                && moves.stream()
                        .filter(earlier -> earlier.counter() < move.counter())
                        .anyMatch(earlier -> earlier.version() == move.version()
                                || earlier.previous().equals(Optional.of(move.version())));
    }

    /**
     * Skips the moves that a rollback has undone. A failed rollback undoes nothing, unless it is the move to go back from. The oldest
     * move's {@code previous} stands for the moves that the tracker does not have.
     */
    private List<GoodVersion> goodVersionsFrom(int first) {
        List<GoodVersion> good = new ArrayList<>();
        Long returnedTo = null;
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i);
            if (returnedTo != null && returnedTo != move.version()) continue;
            boolean undoes = isRollback(move) && (i < first || !move.outcome().equals(Move.FAILED));
            returnedTo = undoes ? Long.valueOf(move.version()) : null;
            if (i >= first && move.outcome().equals(Move.GOOD) && !move.removed())
                good.add(new GoodVersion(move.version(), move));
        }
        Move oldest = moves.getLast();
        if (returnedTo == null || oldest.previous().equals(Optional.of(returnedTo)))
            oldest.previous().ifPresent(number -> good.add(new GoodVersion(number, oldest)));
        return good;
    }
}
