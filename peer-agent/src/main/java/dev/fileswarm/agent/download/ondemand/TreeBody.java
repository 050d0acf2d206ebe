package dev.fileswarm.agent.download.ondemand;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.library.Library;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads ranges of one version's body, whether or not the version has one: the index of a change says where each file would lie. Every byte
 * from another machine is verified before it is passed on. Thread-safe.
 *
 * <p>Bytes that this machine has are not fetched, under whichever version or path it has them. The others come in one of three ways:
 *
 * <pre>
 * what is read                                          how it comes
 * a body                                                by its chunks, from the whole swarm
 * one file of a body, shorter than four of its chunks   by id where a whole copy is online, and otherwise as above
 * less than one chunk of a file that has smaller ones   the same
 * a change                                              by id
 * </pre>
 *
 * <p>By id, a small file comes whole, and a large one as a content with chunks of its own.
 */
public final class TreeBody {
    private static final Logger log = LoggerFactory.getLogger(TreeBody.class);

    /** The content through which a file is read, and where the file starts in it. */
    record Route(ScopedContent content, long start, ContentReader.Fallback fallback) {}

    private final FilesOfVersion files;
    private final ContentReader reader;
    private final TreeIndex index;

    TreeBody(FilesOfVersion files, TreeIndex index) {
        this.files = files;
        this.reader = files.owner().contents();
        this.index = index;
    }

    /**
     * Passes ascending ranges to the sink, as {@link ContentReader#copy} does.
     *
     * @param extra a further source of the body's bytes, which is asked before other machines
     */
    public void copy(List<ByteSpan> spans, ContentReader.Fallback extra, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (spans.isEmpty()) return;
        ByteSpan first = spans.getFirst();
        List<TreeEntry.File> lone = spans.size() == 1 ? index.filesIn(first.start(), 1) : List.of();
        if (!lone.isEmpty() && first.end() <= lone.getFirst().bodyEnd())
            copy(lone.getFirst(), first.shifted(-lone.getFirst().bodyOffset()), extra, sink);
        else if (files.body() != null)
            reader.copy(files.useBody(), spans, new FilesHere(extra, /* knowsNewer= */ true), sink);
        else new FileReader(files, index, extra, (file, range) -> copy(file, range, extra, sink)).copy(spans, sink);
    }

    private void copy(TreeEntry.File file, ByteSpan range, ContentReader.Fallback extra, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        copy(file, range, range.lengthBytes(), extra, sink);
    }

    /**
     * The same for a range of one file.
     *
     * @param runBytes how much of the file has been read in order, with this range
     */
    void copy(TreeEntry.File file, ByteSpan range, long runBytes, ContentReader.Fallback extra, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        Optional.ofNullable(files.guesses()).ifPresent(guesses -> guesses.noteRead(file));
        boolean wasSuperseded = files.isSuperseded();
        if (!file.isLarge() && copySmall(file, range, extra, sink)) return;
        Route route = routeOf(file, range, range, runBytes, new FilesHere(extra, wasSuperseded));
        AtomicLong position = new AtomicLong(range.start());
        try (Lingering.Lease<Library.Registration> _ =
                route.content().equals(files.body()) ? null : files.detour(file)) {
            reader.copy(route.content(), List.of(range.shifted(route.start())), route.fallback(), bytes -> {
                position.addAndGet(bytes.remaining());
                sink.write(bytes);
            });
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NO_SOURCE) || !route.fallback().hasBetterSource()) throw e;
            copy(file, new ByteSpan(position.get(), range.end()), extra, sink);
        }
    }

    /** Returns false if the range has to be read from the body. */
    private boolean copySmall(
            TreeEntry.File file, ByteSpan range, ContentReader.Fallback extra, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (files.isInHeldChunks(file, range)) return false;
        ByteBuffer part = ByteBuffer.allocate((int) range.lengthBytes());
        if (files.readHere(file, part, range.start()) || extra.read(part.slice(), file.bodyOffset() + range.start())) {
            reader.countHit(range.lengthBytes());
            sink.write(part);
            return true;
        }
        if (!files.prefersId(file.sizeBytes()) || (index.isSingleFile() && files.body() != null)) return false;
        if (!(fetchGuessed(file) && files.readHere(file, part, range.start()))) {
            if (files.isInHeldChunks(file, range)) return false;
            AtomicBoolean hasArrived = new AtomicBoolean();
            files.fetchSmall(List.of(file.content()), (_, whole) -> {
                part.put(0, whole, (int) range.start(), part.limit());
                hasArrived.set(true);
            });
            if (!hasArrived.get()) return false;
        }
        reader.countMiss(range.lengthBytes());
        sink.write(part);
        return true;
    }

    /** Fetches the files that will likely be read after a missing one. Returns whether it has waited for them, which include that one. */
    private boolean fetchGuessed(TreeEntry.File missing) throws AgentException, IOException, InterruptedException {
        Guesses guesses = files.guesses();
        if (guesses == null) return false;
        List<TreeEntry.File> run = guesses.inRun(index, missing);
        if (!run.isEmpty()) {
            files.prefetch(run, /* isGuess= */ true);
            return true;
        }
        List<TreeEntry.File> neighbours = guesses.inFolder(index, missing);
        if (!neighbours.isEmpty()) files.owner().inBackground(() -> tryPrefetch(neighbours));
        return false;
    }

    private void tryPrefetch(List<TreeEntry.File> guessed) {
        try {
            files.prefetch(guessed, /* isGuess= */ true);
        } catch (AgentException | IOException e) {
            log.debug("a folder's small files are not fetched ahead: {}", e.getMessage());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** The route on which to read ahead of a range. */
    Route routeAhead(TreeEntry.File file, ByteSpan range, long runBytes) throws InterruptedException {
        FilesHere ofBody = new FilesHere(ContentReader.Fallback.NONE, /* knowsNewer= */ true);
        Route route = routeOf(file, range, new ByteSpan(range.start(), file.sizeBytes()), runBytes, ofBody);
        if (!route.content().equals(files.body())) files.detour(file).close(); // it lingers
        return route;
    }

    /** @param enough if the file's own content is held for this range, nothing speaks for the body */
    private Route routeOf(TreeEntry.File file, ByteSpan range, ByteSpan enough, long runBytes, FilesHere ofBody)
            throws InterruptedException {
        ScopedContent own = files.contentOf(file);
        boolean isById = files.body() == null
                || (file.isLarge()
                        && !files.isInHeldChunks(file, range)
                        && !files.isHere(file, range)
                        && (reader.holds(own, enough) || (files.prefersId(file, runBytes) && files.isOnline(file))));
        if (!isById) return new Route(files.useBody(), file.bodyOffset(), ofBody);
        return new Route(own, 0, new ContentReader.Fallback() {
            @Override
            public boolean read(ByteBuffer into, long offset) throws IOException {
                return files.readHere(file, into, offset) || ofBody.extra.read(into, file.bodyOffset() + offset);
            }

            @Override
            public boolean has(ByteSpan span) {
                return files.isHere(file, span);
            }
        });
    }

    /** Opens a file of the index for reads at any offset. */
    public OpenFile open(TreeEntry.File file) {
        return new OpenFile(this, reader, file);
    }

    /** Fetches those files into the cache that this machine lacks, and waits for that. Takes them in the order of the index. */
    public void prefetch(List<TreeEntry.File> wanted) throws AgentException, IOException, InterruptedException {
        files.prefetch(wanted, /* isGuess= */ false);
    }

    /**
     * Names a later version. A push in place ends this version's body, but its machines still have the unchanged files. So from now on
     * every file comes by id where one of them has it.
     */
    public void noteNewer(TreeRequest newer) {
        files.noteNewer(newer);
    }

    /** Puts ranges of the body together from the files that this machine has. */
    private final class FilesHere implements ContentReader.Fallback {
        private final ContentReader.Fallback extra;
        private final boolean knowsNewer;

        /** @param knowsNewer false if the news of a later version should end a wait for the body */
        FilesHere(ContentReader.Fallback extra, boolean knowsNewer) {
            this.extra = extra;
            this.knowsNewer = knowsNewer;
        }

        @Override
        public boolean hasBetterSource() {
            return !knowsNewer && files.isSuperseded();
        }

        @Override
        public boolean read(ByteBuffer into, long offset) throws IOException {
            ByteBuffer bytes = into.slice();
            ByteSpan span = new ByteSpan(offset, offset + bytes.limit());
            int filled = 0;
            for (TreeEntry.File file : index.filesIn(offset, span.lengthBytes())) {
                ByteSpan range = rangeOf(file, span);
                int position = (int) (file.bodyOffset() + range.start() - offset);
                if (!files.readHere(file, bytes.slice(position, (int) range.lengthBytes()), range.start()))
                    return extra.read(into, offset);
                bytes.put(filled, new byte[position - filled]); // the padding between files
                filled = position + (int) range.lengthBytes();
            }
            bytes.put(filled, new byte[bytes.limit() - filled]);
            return true;
        }

        @Override
        public boolean has(ByteSpan span) {
            return index.filesIn(span.start(), span.lengthBytes()).stream()
                    .allMatch(file -> files.isHere(file, rangeOf(file, span)));
        }

        private static ByteSpan rangeOf(TreeEntry.File file, ByteSpan ofBody) {
            return new ByteSpan(Math.max(ofBody.start(), file.bodyOffset()), Math.min(ofBody.end(), file.bodyEnd()))
                    .shifted(-file.bodyOffset());
        }
    }
}
