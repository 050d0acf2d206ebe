package dev.fileswarm.agent.bucket.archive;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.FileIds;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.peer.transfer.ChunkWithdrawnException;
import dev.fileswarm.agent.swarm.library.FileSource;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the files of an archived version by their ids, from the ranges of its body. It downloads the index at the first request. Thread-safe. */
@NullMarked
final class BucketFiles implements FileSource {
    private static final Logger log = LoggerFactory.getLogger(BucketFiles.class);

    private record Opened(Path file, TreeIndex index, FileIds ids) {}

    private final BucketSource index;
    private final BucketSource body;
    private final ObjectCache cache;

    @GuardedBy("this")
    private @Nullable Opened opened;

    @GuardedBy("this")
    private boolean isClosed;

    BucketFiles(BucketSource index, BucketSource body, ObjectCache cache) {
        this.index = index;
        this.body = body;
        this.cache = cache;
    }

    @Override
    public Optional<FileBytes> find(ContentId id) {
        try {
            return open().ids().findFirst(id, this::placeOf);
        } catch (IOException | UncheckedIOException e) {
            log.debug("cannot read an index in the bucket: {}", e.toString());
            return Optional.empty();
        }
    }

    private Optional<FileBytes> placeOf(TreeEntry.File file) {
        return BodyRange.chunksOf(body.content(), file).allMatch(body.held()::contains)
                ? Optional.of((into, offset) -> body.readRange(into, file.bodyOffset() + offset))
                : Optional.empty();
    }

    private synchronized Opened open() throws IOException {
        if (isClosed || !index.held().isComplete()) throw new ChunkWithdrawnException();
        if (opened != null) return opened;
        Path file = cache.temporaryFile();
        try {
            if (!FileBytes.extract(Stream.of(index::readRange), index.content(), file))
                throw new ChunkWithdrawnException();
            TreeIndex entries = TreeIndex.open(file);
            opened = new Opened(file, entries, new FileIds(entries));
            return opened;
        } finally {
            if (opened == null) Files.deleteIfExists(file);
        }
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    synchronized void close() {
        isClosed = true;
        try {
            if (opened == null) return;
            opened.index().close();
            Files.deleteIfExists(opened.file());
        } catch (IOException e) {
            log.debug("cannot delete a downloaded index: {}", e.toString());
        }
    }
}
