package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.base.model.ContentId;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the {@link CutList} of a scanned tree. Files whose pieces an earlier list has are not read. */
public final class CutListWriter {
    private static final Logger log = LoggerFactory.getLogger(CutListWriter.class);

    /** Spans are cut in parallel and written in order, this many at a time. */
    private static final int BATCH_PARTS = 64;

    /** The records of one span or one known file. */
    private record Part(Producer producer, ByteArrayOutputStream records) {}

    private interface Producer {
        void write(Chunker chunker, DataOutput out) throws IOException;
    }

    /** A range of the earlier list. */
    private record Records(long start, long end) {}

    private final OutputStream out;
    private final ProgressCounter progress;
    private final List<Part> batch = new ArrayList<>();

    private CutListWriter(OutputStream out, ProgressCounter progress) {
        this.out = out;
        this.progress = progress;
    }

    /**
     * Writes the list into the metadata, and returns its id. A tree without large files has none.
     *
     * @param root the folder or file that was scanned
     */
    public static Optional<ContentId> write(
            Path root, TreeMetadata metadata, @Nullable TreeMetadata previous, HashProgress progress)
            throws IOException, InterruptedException {
        try (TreeIndex index = TreeIndex.open(metadata.index())) {
            long largeBytes = 0;
            for (TreeEntry.File file : index.largeFiles()) largeBytes += file.sizeBytes();
            if (largeBytes == 0) return Optional.empty();
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(metadata.cuts()))) {
                new CutListWriter(out, new ProgressCounter(largeBytes, progress)).write(index, root, previous);
            }
        }
        return Optional.of(new StreamHasher().hash(metadata.cuts()));
    }

    private void write(TreeIndex index, Path root, @Nullable TreeMetadata previous)
            throws IOException, InterruptedException {
        Map<ContentId, Records> known = previous == null ? Map.of() : recordsOf(previous);
        out.write(CutList.HEADER);
        for (TreeEntry.File file : index.largeFiles()) {
            Records records = known.get(file.content());
            if (previous != null && records != null) {
                add((_, to) -> copy(previous.cuts(), records, to));
                progress.add(file.sizeBytes());
            } else {
                Path path = BodyRange.locate(index, root, file).toRealPath();
                for (Chunker.Span span :
                        Chunker.Span.allOf(path, file.sizeBytes()).toList()) {
                    add((chunker, to) -> cut(chunker, span, to));
                }
            }
        }
        flush();
    }

    private void cut(Chunker chunker, Chunker.Span span, DataOutput to) throws IOException {
        chunker.cut(span, (_, length, fingerprint) -> CutList.writePiece(to, length, fingerprint));
        progress.add(span.end() - span.start());
    }

    private static void copy(Path list, Records records, DataOutput to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(records.end() - records.start()));
        SteadyFile.readOnce(list, bytes, records.start());
        to.write(bytes.array());
    }

    private void add(Producer producer) throws IOException, InterruptedException {
        batch.add(new Part(producer, new ByteArrayOutputStream()));
        if (batch.size() == BATCH_PARTS) flush();
    }

    private void flush() throws IOException, InterruptedException {
        ParallelTasks.run("cut", batch.iterator(), () -> {
            Chunker chunker = new Chunker();
            return part -> part.producer().write(chunker, new DataOutputStream(part.records()));
        });
        for (Part part : batch) part.records().writeTo(out);
        batch.clear();
    }

    /** A missing or damaged list only costs reading the files. */
    private static Map<ContentId, Records> recordsOf(TreeMetadata previous) {
        Map<ContentId, Records> records = new HashMap<>();
        AtomicLong start = new AtomicLong();
        try (TreeIndex index = TreeIndex.open(previous.index())) {
            CutList.read(previous.cuts(), index, (file, offset, length, _, position) -> {
                if (offset == 0) start.set(position);
                if (offset + length == file.sizeBytes()) {
                    records.put(file.content(), new Records(start.get(), position + CutList.PIECE_BYTES));
                }
            });
            return records;
        } catch (IOException | UncheckedIOException e) {
            log.debug("No cut list to build on in {}: {}", previous.folder(), e.toString());
            return Map.of();
        }
    }
}
