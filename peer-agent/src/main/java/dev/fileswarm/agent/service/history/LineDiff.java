package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.base.time.Pacer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the edits that turn one list of lines into another, in a bounded number of steps. The edits are always correct, and the same
 * for the same lines. They are minimal unless the lists differ very much.
 *
 * <ol>
 *   <li>Lines that only one list has are set aside, because they cannot match.
 *   <li>Myers' algorithm looks for the fewest edits. Its cost grows with the square of their number, so it gives up at a limit.
 *   <li>If it has given up, the lines that occur once in each list divide the lists into parts, as in a patience diff.
 *   <li>Each part is searched in rounds of a few edits. A round keeps the path that came furthest, and the next starts there.
 * </ol>
 *
 * <p>JGit 8.0's {@code HistogramDiff} has no such bound. It needs over 10 s for 60,000 random lines of ten kinds, and for 100,000 rows of
 * which every second has changed; this class needs 0.3 s and 0.03 s. Without its fallback to Myers, JGit is as slow on the rows, and
 * replaces a whole file of repeated lines for two edits.
 */
final class LineDiff {
    /** The exact search takes at most this many steps, and the rounds one and a half times as many. A few for each line come on top. */
    static final int BUDGET_STEPS = 1 << 24;

    /** A search of this depth remembers two million positions. */
    private static final int MAX_DEPTH = 2_048;

    private static final int STEPS_PER_LOOKUP = 8;
    private static final int NONE = -1;

    private final Pacer pacer;
    private final Side former;
    private final Side next;

    /** For each former line, the number of the next line that it matches. */
    private final int[] partners;

    /** Replaces a range of the former lines by one of the next. */
    record Edit(int start, int end, int nextStart, int nextEnd) {}

    /** The lines that the other list has too. Equal lines have the same id. */
    private static final class Side {
        private final int[] ids;
        private final int[] lineNumbers;
        private final int[] countsById;

        Side(int[] allIds, int[] counts, int[] otherCounts) {
            lineNumbers = IntStream.range(0, allIds.length)
                    .filter(line -> allIds[line] != NONE && otherCounts[allIds[line]] > 0)
                    .toArray();
            ids = Arrays.stream(lineNumbers).map(line -> allIds[line]).toArray();
            countsById = counts;
        }
    }

    /** A position in both sides: x in the former, and y in the next. */
    private record Point(int x, int y) {}

    private LineDiff(List<String> formerLines, List<String> nextLines, Pacer pacer) throws InterruptedException {
        this.pacer = pacer;
        Map<String, Integer> ids = new HashMap<>();
        int[] formerIds = new int[formerLines.size()];
        for (int line = 0; line < formerIds.length; line++) {
            pacer.advanceInterruptibly(STEPS_PER_LOOKUP);
            Integer known = ids.putIfAbsent(formerLines.get(line), ids.size());
            formerIds[line] = known == null ? ids.size() - 1 : known;
        }
        int[] nextIds = new int[nextLines.size()];
        for (int line = 0; line < nextIds.length; line++) {
            pacer.advanceInterruptibly(STEPS_PER_LOOKUP);
            nextIds[line] = ids.getOrDefault(nextLines.get(line), NONE);
        }
        int[] formerCounts = count(formerIds, ids.size());
        int[] nextCounts = count(nextIds, ids.size());
        former = new Side(formerIds, formerCounts, nextCounts);
        next = new Side(nextIds, nextCounts, formerCounts);
        partners = new int[formerIds.length];
        Arrays.fill(partners, NONE);
    }

    /** Returns the edits in order. At least one unchanged line lies between two of them. */
    static List<Edit> between(List<String> former, List<String> next, Pacer pacer) throws InterruptedException {
        LineDiff diff = new LineDiff(former, next, pacer);
        diff.matchAll();
        return diff.edits(next.size());
    }

    private static int[] count(int[] ids, int idCount) {
        int[] counts = new int[idCount];
        for (int id : ids) {
            if (id != NONE) counts[id]++;
        }
        return counts;
    }

    private void matchAll() throws InterruptedException {
        Point start = new Point(0, 0);
        Point end = new Point(former.ids.length, next.ids.length);
        Search exact = new Search(start, matchSuffix(start, end));
        if (exact.run(MAX_DEPTH, BUDGET_STEPS)) {
            exact.matchBestPath();
            return;
        }
        Arrays.fill(partners, NONE);
        // A round passes at least as many lines as its depth, and costs at most 1.5 times its depth for each.
        int depth = Math.clamp(BUDGET_STEPS / (end.x() + end.y()), 1, MAX_DEPTH);
        for (Point anchor : anchors()) {
            matchInRounds(start, anchor, depth);
            match(anchor.x(), anchor.y());
            start = new Point(anchor.x() + 1, anchor.y() + 1);
        }
        matchInRounds(start, end, depth);
    }

    private void matchInRounds(Point from, Point to, int depth) throws InterruptedException {
        Point end = matchSuffix(from, to);
        for (Point start = from; start.x() < end.x() && start.y() < end.y(); ) {
            Search round = new Search(start, end);
            round.run(depth, Long.MAX_VALUE);
            start = round.matchBestPath();
        }
    }

    /** Returns where the common end of both sides begins. */
    private Point matchSuffix(Point start, Point end) {
        int x = end.x();
        int y = end.y();
        while (x > start.x() && y > start.y() && former.ids[x - 1] == next.ids[y - 1]) match(--x, --y);
        return new Point(x, y);
    }

    private void match(int x, int y) {
        partners[former.lineNumbers[x]] = next.lineNumbers[y];
    }

    /** The longest chain of lines that occur once on each side, and in the same order. */
    private List<Point> anchors() throws InterruptedException {
        int[] yById = new int[next.countsById.length];
        for (int y = 0; y < next.ids.length; y++) yById[next.ids[y]] = y;
        // For each length, the chain that ends at the lowest y.
        int[] lastYs = new int[yById.length];
        int[] lastXs = new int[yById.length];
        int[] predecessors = new int[former.ids.length];
        int longest = 0;
        for (int x = 0; x < former.ids.length; x++) {
            int id = former.ids[x];
            if (former.countsById[id] != 1 || next.countsById[id] != 1) continue;
            pacer.advanceInterruptibly(STEPS_PER_LOOKUP);
            int length = -Arrays.binarySearch(lastYs, 0, longest, yById[id]) - 1;
            lastYs[length] = yById[id];
            lastXs[length] = x;
            predecessors[x] = length == 0 ? NONE : lastXs[length - 1];
            longest = Math.max(longest, length + 1);
        }
        List<Point> chain = new ArrayList<>();
        for (int x = longest == 0 ? NONE : lastXs[longest - 1]; x != NONE; x = predecessors[x])
            chain.add(new Point(x, yById[former.ids[x]]));
        return chain.reversed();
    }

    private List<Edit> edits(int nextCount) {
        List<Edit> edits = new ArrayList<>();
        int start = 0;
        int nextStart = 0;
        for (int line = 0; line <= partners.length; line++) {
            int partner = line == partners.length ? nextCount : partners[line];
            if (partner == NONE) continue;
            if (line > start || partner > nextStart) edits.add(new Edit(start, line, nextStart, partner));
            start = line + 1;
            nextStart = partner + 1;
        }
        return edits;
    }

    /** Myers' greedy search, from one point towards another. */
    private final class Search {
        private final Point start;
        private final Point end;

        /** At [edits][removals], the furthest x that so many edits reach, of which so many remove a line and the others add one. */
        private final List<int[]> rows = new ArrayList<>();

        Search(Point start, Point end) {
            this.start = start;
            this.end = end;
        }

        /** Returns whether it has reached the end. */
        boolean run(int depth, long maxSteps) throws InterruptedException {
            int[] formerIds = former.ids;
            int[] nextIds = next.ids;
            long steps = 0;
            for (int edits = 0; edits <= depth; edits++) {
                int[] row = new int[edits + 1];
                rows.add(row);
                long stepsBefore = steps;
                boolean isAtEnd = false;
                for (int removals = 0; removals <= edits && steps < maxSteps; removals++) {
                    int first = firstX(edits, removals);
                    int x = first;
                    if (first != NONE) {
                        int y = yOf(x, edits, removals);
                        for (; x < end.x() && y < end.y() && formerIds[x] == nextIds[y]; y++) x++;
                        isAtEnd |= x == end.x() && y == end.y();
                    }
                    row[removals] = x;
                    steps += 1 + x - first;
                }
                pacer.advanceInterruptibly(steps - stepsBefore);
                if (steps >= maxSteps) return false;
                if (isAtEnd) return true;
            }
            return false;
        }

        /** Matches the lines on the path that came furthest, and returns its end. The search must not have run out of steps. */
        Point matchBestPath() {
            int depth = rows.size() - 1;
            int[] last = rows.getLast();
            int best = NONE;
            for (int removals = 0; removals <= depth; removals++) {
                if (last[removals] != NONE && (best == NONE || last[removals] - removals > last[best] - best))
                    best = removals;
            }
            for (int edits = depth, removals = best; edits >= 0; edits--) {
                int first = firstX(edits, removals);
                for (int x = first; x < rows.get(edits)[removals]; x++) match(x, yOf(x, edits, removals));
                if (edits > 0 && first != afterAddition(rows.get(edits - 1), removals)) removals--;
            }
            return new Point(last[best], yOf(last[best], depth, best));
        }

        /** Where a path is after its last edit, before the equal lines that follow. */
        private int firstX(int edits, int removals) {
            if (edits == 0) return start.x();
            int[] previous = rows.get(edits - 1);
            int beforeRemoval = removals == 0 ? NONE : previous[removals - 1];
            int afterRemoval = beforeRemoval == NONE || beforeRemoval == end.x() ? NONE : beforeRemoval + 1;
            return Math.max(afterRemoval, afterAddition(previous, removals));
        }

        private int afterAddition(int[] previous, int removals) {
            if (removals == previous.length) return NONE;
            int x = previous[removals];
            return x == NONE || yOf(x, previous.length - 1, removals) == end.y() ? NONE : x;
        }

        private int yOf(int x, int edits, int removals) {
            return start.y() + (x - start.x()) + edits - 2 * removals;
        }
    }
}
