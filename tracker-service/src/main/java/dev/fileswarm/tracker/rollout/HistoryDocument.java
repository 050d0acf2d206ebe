package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.TagMove;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The recent moves of one tag.  They outlast the {@link RolloutDocument}, which each move replaces.
 *
 * @param id see {@link dev.fileswarm.tracker.artifact.TagId#key}
 * @param revision the number of updates; 0 until it is stored
 * @param moves newest first
 */
@Document(HistoryDocument.COLLECTION)
record HistoryDocument(@Id String id, long revision, List<RecordedMove> moves) {
    static final String COLLECTION = "tagMoves";
    static final int RECENT_MOVES = 20;

    /** Good moves are kept beyond the recent ones, so that no series of failures leaves a tag without a way back. */
    private static final int GOOD_MOVES = 10;

    /** The history with the rollout as its newest move, and with the counts that the subscribers' reports add. */
    HistoryDocument with(Rollout rollout) {
        List<RecordedMove> all = new ArrayList<>(moves);
        TagMove move = rollout.tag().move();
        RolloutDocument document = rollout.document();
        RecordedMove known = !all.isEmpty() && all.getFirst().move().counter() == move.counter()
                ? all.removeFirst()
                : RecordedMove.of(move, document.phase(), 0);
        all.addFirst(known.withRollout(
                document.startedAt(), document.phase(), rollout.subscribers().size()));
        // A publisher signs `previous` before its move, so the outcome must already be what superseding the version
        // would make it.
        RecordedMove.Census census = known.census().updated(rollout.reports(), move.number());
        for (int i = 0; i < all.size() && all.get(i).move().number() == move.number(); i++)
            all.set(i, all.get(i).with(census));
        return new HistoryDocument(
                id,
                revision,
                trimmed(all.stream().map(one -> counted(one, all, rollout)).toList()));
    }

    HistoryDocument withNextRevision() {
        return new HistoryDocument(id, revision + 1, moves);
    }

    private static RecordedMove counted(RecordedMove recorded, List<RecordedMove> all, Rollout rollout) {
        long counter = recorded.move().counter();
        long number = recorded.move().number();
        List<Long> movesToVersion = all.stream()
                .map(RecordedMove::move)
                .filter(move -> move.number() == number)
                .map(TagMove::counter)
                .toList();
        // A lost subscriber counts as one on which the move has failed.
        int failed = counter == rollout.document().counter()
                ? rollout.document().state().losses().names().size()
                : 0;
        int vouching = 0;
        Set<String> unjudged = new HashSet<>();
        List<String> hooklessFailures = new ArrayList<>();
        for (Subscriber subscriber : rollout.subscribers()) {
            Report report =
                    subscriber.stored() == null ? null : subscriber.stored().report();
            if (report == null || report.counter() < counter) continue;
            if (runs(report, number, movesToVersion.contains(report.counter()))) {
                if (!report.isWell()) continue;
                if (subscriber.vouches()) vouching++;
                else unjudged.add(subscriber.key());
            } else if (report.counter() == counter && report.state() == State.FAILED) {
                if (report.isAheadOf(number)) continue;
                failed++;
                if (subscriber.isHookless()) hooklessFailures.add(subscriber.key());
            }
        }
        return recorded.withCounts(new RecordedMove.Tally(vouching, unjudged, failed, hooklessFailures));
    }

    /**
     * Whether a report shows that a version has passed its hook. {@code liveVersion} alone does not, because it changes before
     * the hook runs, and a subscriber reports a later move as waiting while that hook is still running.
     */
    private static boolean runs(Report report, long number, boolean isAboutVersion) {
        if (report.isUnconfirmed()) return false;
        boolean isLinked = Objects.equals(report.liveVersion(), number);
        if (!isAboutVersion) return isLinked && report.state() != State.WAITING;
        return report.state() == State.LIVE || (isLinked && report.state() == State.FAILED);
    }

    /**
     * Keeps the recent moves, and the good ones that no rollback has undone. Without such a move, the oldest stays, because the
     * {@code previous} that it signs is then the only way back. So do the rollbacks, which may have undone it.
     */
    static List<RecordedMove> trimmed(List<RecordedMove> all) {
        List<RecordedMove> standing = notUndone(all);
        List<RecordedMove> good = standing.stream()
                .filter(move -> move.outcome() == Outcome.GOOD)
                .limit(GOOD_MOVES)
                .toList();
        List<RecordedMove> waysBack = good.isEmpty()
                ? Stream.concat(
                                standing.stream()
                                        .filter(one -> isRollback(one.move(), all))
                                        .limit(GOOD_MOVES),
                                Stream.of(all.getLast()))
                        .toList()
                : good;
        return Stream.concat(
                        all.stream().limit(RECENT_MOVES),
                        all.stream().skip(RECENT_MOVES).filter(waysBack::contains))
                .toList();
    }

    /** Skips the moves between a rollback and its target, and earlier moves to the version that it left, as publishers do. */
    private static List<RecordedMove> notUndone(List<RecordedMove> all) {
        List<RecordedMove> standing = new ArrayList<>();
        Set<Long> rolledBack = new HashSet<>();
        Long returnedTo = null;
        TagMove next = null;
        for (RecordedMove recorded : all) {
            TagMove move = recorded.move();
            if (next != null && next.number() != move.number() && isRollback(next, all)) rolledBack.add(move.number());
            next = move;
            if (returnedTo != null && returnedTo != move.number()) continue;
            returnedTo = isRollback(move, all) ? Long.valueOf(move.number()) : null;
            if (!rolledBack.contains(move.number())) standing.add(recorded);
        }
        return standing;
    }

    /** A rollback that was signed before 0.5.0 has no mark unless it had a strategy. It returns to an earlier version, and names no {@code previous}. */
    private static boolean isRollback(TagMove move, List<RecordedMove> all) {
        if (move.attributes().containsKey(MoveAttributes.ROLLBACK)) return true;
        return !move.attributes().containsKey(MoveAttributes.PREVIOUS)
                && all.stream()
                        .map(RecordedMove::move)
                        .filter(earlier -> earlier.counter() < move.counter())
                        .anyMatch(earlier -> earlier.number() == move.number()
                                || Long.toString(move.number())
                                        .equals(earlier.attributes().get(MoveAttributes.PREVIOUS)));
    }
}
