package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.Holes;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.cuts.Chunker;
import dev.fileswarm.agent.content.tree.cuts.CutList;
import dev.fileswarm.agent.content.tree.cuts.Span;
import dev.fileswarm.agent.content.tree.cuts.SpanReader;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pieces of the large files that have no equal on this machine, and where those pieces are in other files. */
final class ChangedFiles {
    private static final Logger log = LoggerFactory.getLogger(ChangedFiles.class);

    static final ChangedFiles NONE = new ChangedFiles(new long[0], new long[0], new long[0]);

    /** A piece takes under 100 bytes at the peak; those beyond a quarter of the heap are fetched. */
    private static final long MAX_PIECES = Runtime.getRuntime().maxMemory() / 4 / 100;

    // By piece, in the order of the body.
    private final long[] starts;
    private final long[] ends;
    private final long[] fingerprints;

    private final Locations locations;

    private ChangedFiles(long[] starts, long[] ends, long[] fingerprints) {
        this.starts = starts;
        this.ends = ends;
        this.fingerprints = fingerprints;
        this.locations = new Locations(fingerprints.clone());
    }

    /** Reads the pieces of some files. An unusable list has none. */
    static ChangedFiles read(Path cutList, TreeIndex index, IntPredicate isChanged) {
        return read(cutList, index.largeFiles(), isChanged);
    }

    /** The same for the list of a single file. */
    static ChangedFiles readOfFile(Path cutList, ContentId file) {
        return read(cutList, List.of(new TreeEntry.File("", /* isExecutable= */ false, file, 0, 0)), _ -> true);
    }

    private static ChangedFiles read(Path cutList, Iterable<TreeEntry.File> largeFiles, IntPredicate isChanged) {
        LongStream.Builder starts = LongStream.builder();
        LongStream.Builder ends = LongStream.builder();
        LongStream.Builder fingerprints = LongStream.builder();
        AtomicLong count = new AtomicLong();
        try {
            CutList.read(cutList, largeFiles, (file, offset, length, fingerprint) -> {
                if (!isChanged.test(file.number()) || count.incrementAndGet() > MAX_PIECES) return;
                starts.add(file.bodyOffset() + offset);
                ends.add(file.bodyOffset() + offset + length);
                fingerprints.add(fingerprint);
            });
        } catch (IOException e) {
            log.info("Changed files are fetched whole, because their cut list is unusable: {}", e.toString());
            return NONE;
        }
        return new ChangedFiles(
                starts.build().toArray(),
                ends.build().toArray(),
                fingerprints.build().toArray());
    }

    /** Searches the candidates that are unchanged files of a tree, by that tree's cut list. Returns them, since they need not be read. */
    Set<Path> searchListed(HeldTree tree, Set<Path> candidates) {
        Path list = tree.cutList().orElse(null);
        if (list == null) return Set.of();
        Map<Integer, LocalFile> listed = new HashMap<>();
        for (TreeEntry.File file : tree.index().largeFiles()) {
            tree.findUnchanged(file)
                    .filter(candidates::contains)
                    .ifPresent(path -> listed.put(file.number(), new LocalFile(path)));
        }
        if (listed.isEmpty()) return Set.of();
        try {
            CutList.read(list, tree.index(), (file, offset, _, fingerprint) -> {
                LocalFile source = listed.get(file.number());
                if (source != null) locations.offer(fingerprint, source, offset);
            });
        } catch (IOException e) {
            log.info("The cut list {} is not used: {}", list, e.toString());
            return Set.of();
        }
        return listed.values().stream().map(LocalFile::path).collect(Collectors.toSet());
    }

    /** Cuts the files on every core, and records where the pieces are. A file that cannot be read is skipped. */
    void searchIn(Collection<Path> candidates, HashProgress listener) throws IOException, InterruptedException {
        if (locations.isComplete() || candidates.isEmpty()) return;
        List<FileSpan> spans = candidates.stream().flatMap(FileSpan::allOf).toList();
        long totalBytes =
                spans.stream().mapToLong(part -> part.span().lengthBytes()).sum();
        ProgressCounter progress = new ProgressCounter(totalBytes, listener);
        try (Arena buffers = Arena.ofShared()) {
            ParallelTasks.run("cut", spans.iterator(), () -> {
                ByteBuffer buffer = buffers.allocate(SpanReader.WINDOW_BYTES).asByteBuffer();
                return part -> {
                    searchIn(part, buffer);
                    progress.add(part.span().lengthBytes());
                };
            });
        }
    }

    private record FileSpan(Path file, Holes holes, Span span) {
        static Stream<FileSpan> allOf(Path file) {
            long sizeBytes = file.toFile().length();
            Holes holes = Holes.of(file, sizeBytes);
            return Span.allOf(sizeBytes).stream().map(span -> new FileSpan(file, holes, span));
        }
    }

    private void searchIn(FileSpan part, ByteBuffer buffer) {
        FileBytes source = new LocalFile(part.file());
        Chunker chunker =
                new Chunker(part.span(), (offset, _, fingerprint) -> locations.offer(fingerprint, source, offset));
        try (SteadyFile file = SteadyFile.openForReading(part.file())) {
            SpanReader reader = new SpanReader(part.holes().addTo(file::read), part.span(), chunker);
            while (reader.hasNext()) reader.next(buffer);
        } catch (IOException e) {
            log.info("{} is not reused: {}", part.file(), e.toString());
        }
    }

    boolean isAnyFound() {
        return locations.foundCount() > 0;
    }

    /** How much further on the pieces of a file lie in a former file, by the offset at which that distance changes. */
    Map<Long, Long> shiftsOf(TreeEntry.File file, Path former) {
        Map<Long, Long> shifts = new HashMap<>();
        FileBytes source = new LocalFile(former);
        long shift = 0;
        int first = Arrays.binarySearch(starts, file.bodyOffset());
        for (int at = first; at >= 0 && at < starts.length && starts[at] < file.bodyEnd(); at++) {
            long offset = starts[at] - file.bodyOffset();
            Optional<Locations.Location> found = locations
                    .find(fingerprints[at])
                    .filter(location -> location.source().equals(source));
            if (found.isEmpty() || found.get().offset() - offset == shift) continue;
            shift = found.get().offset() - offset;
            shifts.put(offset, shift);
        }
        return shifts;
    }

    /** Adds the found parts of a range of one file. */
    void addFound(long start, long end, Pieces pieces) {
        int found = Arrays.binarySearch(ends, start);
        for (int at = found < 0 ? -found - 1 : found + 1; at < starts.length && starts[at] < end; at++) {
            long from = Math.max(start, starts[at]);
            Optional<Locations.Location> location = locations.find(fingerprints[at]);
            if (location.isEmpty()) continue;
            pieces.add(
                    from,
                    Math.min(end, ends[at]),
                    location.get().source(),
                    location.get().offset() + from - starts[at]);
        }
    }
}
