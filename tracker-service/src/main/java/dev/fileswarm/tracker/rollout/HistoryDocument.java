package dev.fileswarm.tracker.rollout;

import dev.fileswarm.tracker.artifact.TagMove;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The recent moves of one tag. It is not part of {@link RolloutDocument}, which trackers of earlier releases overwrite.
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
                if (subscriber.vouches()) vouching++;
                else unjudged.add(subscriber.key());
            } else if (report.counter() == counter && report.state() == SubscriberState.FAILED) {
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
        if (!isAboutVersion) return isLinked && report.state() != SubscriberState.WAITING;
        return report.state() == SubscriberState.LIVE || (isLinked && report.state() == SubscriberState.FAILED);
    }

    /** Without a good move, the oldest stays too: the {@code previous} that it signs is then the only way back. */
    private static List<RecordedMove> trimmed(List<RecordedMove> all) {
        List<RecordedMove> kept = new ArrayList<>();
        int good = 0;
        for (RecordedMove move : all) {
            boolean isGood = move.outcome() == RecordedMove.Outcome.GOOD;
            if (isGood) good++;
            boolean isWayBack = isGood ? good <= GOOD_MOVES : good == 0 && move.equals(all.getLast());
            if (kept.size() < RECENT_MOVES || isWayBack) kept.add(move);
        }
        return kept;
    }
}
