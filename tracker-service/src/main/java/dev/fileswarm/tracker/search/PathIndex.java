package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.content.PathRules;
import dev.fileswarm.protocol.listing.ListedFile;
import dev.fileswarm.protocol.listing.ListingFormat;
import dev.fileswarm.tracker.content.FileName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The searchable form of one listing, and of the changes that lie over it. Immutable.
 *
 * <p>An edit or a removal replaces only the sizes of one segment. Files that the listing lacks have small segments of their own, so a new file
 * has few neighbors indexed again.
 */
final class PathIndex {
    /** Bounds the memory that building takes, whatever the names are. */
    private static final int SEGMENT_CHARS = 256 << 10;

    private static final int ADDED_SEGMENT_FILES = 512;

    private final List<String> artifactTerms;
    private final List<Segment> listed;
    private final List<Segment> added;
    private final long memoryBytes;

    /** Where a file has the words, best first. */
    enum Tier {
        NAME,
        FOLDERS
    }

    private PathIndex(List<String> artifactTerms, List<Segment> listed, List<Segment> added) {
        this.artifactTerms = artifactTerms;
        this.listed = listed;
        this.added = added;
        this.memoryBytes = Stream.concat(listed.stream(), added.stream())
                .mapToLong(Segment::memoryBytes)
                .sum();
    }

    /** Takes the artifact as {@code OWNER/NAME}. Empty if the index would take more than {@code roomBytes}. */
    static Optional<PathIndex> build(String artifactName, byte[] packed, long roomBytes) {
        Builder builder = new Builder(roomBytes);
        ListingFormat.unpack(packed, builder::add);
        builder.endSegment();
        return builder.roomBytes < 0
                ? Optional.empty()
                : Optional.of(new PathIndex(FileName.words(artifactName), builder.segments, List.of()));
    }

    /** This index with other sizes for some paths, which may be {@link Segment#ABSENT}. The map has the order of {@link PathRules}. */
    PathIndex with(NavigableMap<String, Long> sizes) {
        NavigableMap<String, Long> rest = new TreeMap<>(sizes);
        List<Segment> nextListed = new ArrayList<>();
        for (Segment segment : listed) nextListed.add(segment.taking(rest));
        List<Segment> resized = new ArrayList<>();
        for (Segment segment : added) resized.add(segment.taking(rest));
        rest.values().removeIf(size -> size == Segment.ABSENT);

        List<Segment> nextAdded = new ArrayList<>();
        for (Segment segment : resized) {
            Map<String, Long> files = segment == resized.getLast() ? rest : rest.headMap(segment.lastPath(), true);
            if (files.isEmpty()) {
                nextAdded.add(segment);
            } else {
                segment.filesBelow("").forEach(file -> files.put(file.path(), file.sizeBytes()));
                nextAdded.addAll(takeSegments(files));
            }
        }
        nextAdded.addAll(takeSegments(rest));
        return new PathIndex(artifactTerms, nextListed, nextAdded);
    }

    /** Empties the map into segments of equal size, each of which has room for further files. */
    private static List<Segment> takeSegments(Map<String, Long> sizes) {
        if (sizes.isEmpty()) return List.of();
        int count = Math.ceilDiv(sizes.size(), ADDED_SEGMENT_FILES);
        List<Segment> segments = sizes.entrySet().stream()
                .map(file -> new ListedFile(file.getKey(), file.getValue()))
                .gather(Gatherers.windowFixed(Math.ceilDiv(sizes.size(), count)))
                .map(Segment::new)
                .toList();
        sizes.clear();
        return segments;
    }

    Matches matches(PathFilter filter, Tier tier) {
        return new Matches(filter, tier);
    }

    /** In no particular order. */
    Stream<ListedFile> filesBelow(String prefix) {
        return Stream.concat(listed.stream(), added.stream()).flatMap(segment -> segment.filesBelow(prefix));
    }

    long memoryBytes() {
        return memoryBytes;
    }

    private boolean isInArtifactName(String word) {
        for (String term : artifactTerms) {
            if (term.startsWith(word)) return true;
        }
        return false;
    }

    /** Steps through the matches in a listing's order, so that a cursor means the same at each tracker. */
    final class Matches {
        private final Scan inListed;
        private final Scan inAdded;
        private @Nullable Scan current;

        private Matches(PathFilter filter, Tier tier) {
            this.inListed = new Scan(listed, filter, tier);
            this.inAdded = new Scan(added, filter, tier);
        }

        /** Moves to the next match. After it has returned false, it must not be called again. */
        boolean advance() {
            if (current != inAdded) inListed.advance();
            if (current != inListed) inAdded.advance();
            if (inListed.isOver() || inAdded.isOver()) current = inListed.isOver() ? inAdded : inListed;
            else
                current = PathRules.compare(
                                        inListed.current().path(),
                                        inAdded.current().path())
                                < 0
                        ? inListed
                        : inAdded;
            return !current.isOver();
        }

        ListedFile current() {
            return Objects.requireNonNull(current).current();
        }
    }

    /** Steps through the matches in consecutive segments. It searches a segment only when it gets there. */
    private final class Scan {
        private final List<Segment> segments;
        private final PathFilter filter;
        private final Tier tier;
        /** Narrows down the files whose name must be compared. */
        private final List<String> nameTerms;

        private BitSet candidates = new BitSet();
        private int segment = -1;
        private int file = -1;

        Scan(List<Segment> segments, PathFilter filter, Tier tier) {
            this.segments = segments;
            this.filter = filter;
            this.tier = tier;
            this.nameTerms = filter.nameTerms();
        }

        boolean isOver() {
            return segment == segments.size();
        }

        void advance() {
            while (true) {
                file = candidates.nextSetBit(file + 1);
                if (file < 0) {
                    if (++segment == segments.size()) return;
                    candidates = search(segments.get(segment));
                    if (!nameTerms.isEmpty())
                        candidates.and(segments.get(segment).matchNames(nameTerms));
                } else if (segments.get(segment).hasNameAndSize(file, filter)) {
                    return;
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
