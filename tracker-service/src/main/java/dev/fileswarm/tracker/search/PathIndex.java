package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.listing.ListedFile;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.tracker.content.FileName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The searchable form of one listing. Immutable. */
final class PathIndex {
    /** Bounds the memory that building takes, whatever the names are. */
    private static final int SEGMENT_CHARS = 256 << 10;

    private final List<String> artifactTerms;
    private final List<Segment> segments;

    /** Where a file has the words, best first. */
    enum Tier {
        NAME,
        FOLDERS
    }

    private PathIndex(List<String> artifactTerms, List<Segment> segments) {
        this.artifactTerms = artifactTerms;
        this.segments = segments;
    }

    /** Takes the artifact as {@code OWNER/NAME}. Empty if the index would take more than {@code roomBytes}. */
    static Optional<PathIndex> build(String artifactName, byte[] packed, long roomBytes) {
        Builder builder = new Builder(roomBytes);
        ListingFormat.unpack(packed, builder::add);
        builder.endSegment();
        return builder.roomBytes < 0
                ? Optional.empty()
                : Optional.of(new PathIndex(FileName.words(artifactName), builder.segments));
    }

    Matches matches(PathFilter filter, Tier tier) {
        return new Matches(filter, tier);
    }

    Stream<ListedFile> filesBelow(String prefix) {
        return segments.stream().flatMap(segment -> segment.filesBelow(prefix));
    }

    long memoryBytes() {
        return segments.stream().mapToLong(Segment::memoryBytes).sum();
    }

    private boolean isInArtifactName(String word) {
        for (String term : artifactTerms) {
            if (term.startsWith(word)) return true;
        }
        return false;
    }

    /** Steps through the matches in the listing's order. It searches a segment only when it gets there. */
    final class Matches {
        private final PathFilter filter;
        private final Tier tier;
        /** Narrows down the files whose name must be compared. */
        private final List<String> nameTerms;

        private BitSet candidates = new BitSet();
        private int segment = -1;
        private int file = -1;

        private Matches(PathFilter filter, Tier tier) {
            this.filter = filter;
            this.tier = tier;
            this.nameTerms = filter.nameTerms();
        }

        /** Moves to the next match. After it has returned false, it must not be called again. */
        boolean advance() {
            while (true) {
                file = candidates.nextSetBit(file + 1);
                if (file < 0) {
                    if (++segment == segments.size()) return false;
                    candidates = search(segments.get(segment));
                    if (!nameTerms.isEmpty())
                        candidates.and(segments.get(segment).matchNames(nameTerms));
                } else if (segments.get(segment).hasNameAndSize(file, filter)) {
                    return true;
                }
            }
        }

        ListedFile current() {
            return segments.get(segment).file(file);
        }

        private BitSet search(Segment next) {
            return switch (tier) {
                case NAME -> next.matchNames(filter.words());
                case FOLDERS -> next.matchFolders(filter.words(), PathIndex.this::isInArtifactName);
            };
        }
    }

    private static final class Builder {
        private final List<Segment> segments = new ArrayList<>();
        private final List<ListedFile> pending = new ArrayList<>();
        private int pendingChars;
        private long roomBytes;

        Builder(long roomBytes) {
            this.roomBytes = roomBytes;
        }

        void add(ListedFile file) {
            if (roomBytes < 0) return;
            pending.add(file);
            pendingChars += file.path().length();
            if (pendingChars >= SEGMENT_CHARS || pending.size() == TermIndex.MAX_PATHS) endSegment();
        }

        void endSegment() {
            if (pending.isEmpty()) return;
            segments.add(new Segment(pending));
            roomBytes -= segments.getLast().memoryBytes();
            pending.clear();
            pendingChars = 0;
        }
    }
}
