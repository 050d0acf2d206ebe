package dev.fileswarm.agent.peer.delta;

import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Maps ranges of a wanted content to the ranges of a base that probably resemble them. Immutable. */
public final class Alignment {
    /** About 8 MB. Ranges beyond these get no deltas. */
    private static final int MAX_RANGES = 200_000;

    /** Enough for the insertions and deletions of ordinary edits. */
    private static final int USUAL_MARGIN_BLOCKS = 2;

    /** The byte at offset {@code x} resembles the base's at {@code x + shift}. */
    private record Range(long start, long end, long shift) {}

    private final List<Range> ranges;
    private final int marginBlocks;

    private Alignment(List<Range> ranges, int marginBlocks) {
        this.ranges = List.copyOf(ranges);
        this.marginBlocks = marginBlocks;
    }

    /** Equal offsets, with a margin that covers the difference in size. */
    static Alignment sameOffsets(long sizeBytes, long baseSizeBytes) {
        long drift = Math.abs(sizeBytes - baseSizeBytes) / ChunkLayout.BLOCK_BYTES;
        Builder whole = new Builder();
        whole.add(0, Math.min(sizeBytes, baseSizeBytes), 0);
        return new Alignment(whole.ranges, (int) Math.min(USUAL_MARGIN_BLOCKS + drift, DeltaBase.MAX_MARGIN_BLOCKS));
    }

    /** Collects ranges in ascending order. */
    public static final class Builder {
        private final List<Range> ranges = new ArrayList<>();

        /** Adds the part of a range that lies after all earlier ones. The caller keeps it inside the base. */
        public void add(long start, long lengthBytes, long baseOffset) {
            long covered = ranges.isEmpty() ? 0 : ranges.getLast().end();
            Range range = new Range(Math.max(start, covered), start + lengthBytes, baseOffset - start);
            if (range.start() >= range.end() || ranges.size() == MAX_RANGES) return;
            boolean continuesLast = !ranges.isEmpty()
                    && range.start() == covered
                    && ranges.getLast().shift() == range.shift();
            ranges.add(continuesLast ? new Range(ranges.removeLast().start(), range.end(), range.shift()) : range);
        }

        public Alignment build() {
            return new Alignment(ranges, USUAL_MARGIN_BLOCKS);
        }
    }

    int marginBlocks() {
        return marginBlocks;
    }

    /** The matches of the bytes of one request, as many as it may name. */
    public List<DeltaBase.Match> matches(long start, long end) {
        int found = Collections.binarySearch(ranges, new Range(start, start, 0), Comparator.comparingLong(Range::end));
        List<DeltaBase.Match> matches = new ArrayList<>();
        for (Range range : ranges.subList(found < 0 ? -found - 1 : found + 1, ranges.size())) {
            if (range.start() >= end || matches.size() == DeltaBase.MAX_MATCHES) break;
            long from = Math.max(start, range.start());
            matches.add(new DeltaBase.Match(
                    (int) (from - start), (int) (Math.min(end, range.end()) - from), from + range.shift()));
        }
        return matches;
    }
}
