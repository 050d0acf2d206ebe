package dev.fileswarm.agent.download.byid;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.Plans;
import dev.fileswarm.agent.download.transfer.Transfers;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.swarm.download.engine.DownloadPlan;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import dev.fileswarm.agent.swarm.download.engine.DownloadTarget;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.agent.swarm.tree.reuse.LocalFill;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches files of one artifact by their ids. Small files come in batches. A large file is an ordinary download, which several machines can
 * serve, and which resumes. The calls block, end when their thread is interrupted, and may run side by side.
 */
public final class FileFetch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FileFetch.class);

    private static final Backoff BETWEEN_PASSES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

    /** A holder cuts a file when it is first asked, at this rate or faster. */
    private static final long CUT_BYTES_PER_SECOND = 50 << 20;

    private final FileSwarm swarm;
    private final FileHashes hashes;

    /** The latest progress of each running download of a large file. */
    private final Map<PartFile, AgentEvent.Progress> running = new ConcurrentHashMap<>();

    private final AtomicReference<DownloadSummary> ofLargeFiles = new AtomicReference<>(DownloadSummary.NOTHING);
    private volatile @Nullable String waitingFor;

    public FileFetch(Transfers transfers, FileHashes hashes, FileOrigin origin, FetchOptions options) {
        this.swarm = new FileSwarm(transfers, origin, options);
        this.hashes = hashes;
    }

    public static boolean isSmall(ContentId file) {
        return file.sizeBytes() <= FilesRequest.MAX_FILE_BYTES;
    }

    /** Asks the machines that are online once for these small files, none of which is empty. Returns how many none of them has. */
    public long tryFetch(Stream<WantedFile> files) throws IOException, InterruptedException {
        long missing = 0;
        Iterator<List<WantedFile>> windows =
                files.gather(Gatherers.windowFixed(FilesRequest.MAX_FILES)).iterator();
        while (windows.hasNext()) missing += new SmallFileFetch(swarm, windows.next()).run();
        return missing;
    }

    /**
     * Fetches small files until none is missing, or until the patience of the options has passed without one.
     *
     * @param missing lists the files that have not arrived yet
     */
    public void fetch(Supplier<Stream<WantedFile>> missing) throws AgentException, IOException, InterruptedException {
        long lastCount = Long.MAX_VALUE;
        long sinceNanos = System.nanoTime();
        int idlePasses = 0;
        try {
            for (long count = tryFetch(missing.get()); count > 0; count = tryFetch(missing.get())) {
                if (count < lastCount) {
                    sinceNanos = System.nanoTime();
                    idlePasses = 0;
                }
                lastCount = count;
                String lack = "no machine that is online has " + Count.of(count, "file") + " of "
                        + swarm.origin().artifact()
                        + Optional.ofNullable(swarm.obstacle())
                                .map(why -> " (" + why + ")")
                                .orElse("");
                Duration left = swarm.options()
                        .idleTimeout()
                        .orElse(ChronoUnit.CENTURIES.getDuration())
                        .minusNanos(System.nanoTime() - sinceNanos);
                if (!left.isPositive()) throw ErrorCode.NO_SOURCE.exception(lack, "start a machine that has them");
                waitingFor = lack;
                Thread.sleep(Collections.min(List.of(BETWEEN_PASSES.delay(idlePasses++), left)));
            }
        } finally {
            waitingFor = null;
        }
    }

    /**
     * Fetches a large file to a path that does not exist. Its partial data lies beside that path, and a later call continues it.
     *
     * @param similar files of this machine that may have parts of it
     * @param onArrival runs once the file is at its path, and before its partial data is no longer served
     */
    public void fetchLarge(ContentId id, Path target, List<Path> similar, Arrival onArrival)
            throws AgentException, IOException, InterruptedException {
        Transfers transfers = swarm.transfers();
        ScopedContent content = new ScopedContent(id, swarm.origin().scope());
        Path folder = Objects.requireNonNull(target.getParent());
        try (Library.Registration _ = transfers.detour(content, swarm.origin().detour());
                PartFile part = PartFile.open(
                        folder, String.valueOf(target.getFileName()), content, HashProgress.NONE, Umask.NONE);
                Library.Registration _ = transfers.library().serve(Provider.of(part))) {
            try {
                DownloadPlan plan = Plans.of(swarm.options(), id);
                if (!similar.isEmpty() && swarm.options().from() == null) {
                    run(plan.chunks(ChunkSet.none(id.chunkCount())), part);
                    copyFrom(similar, part, folder);
                }
                run(plan, part);
                hashes.keep(part.manifest().orElseThrow());
                onArrival.arrived(part.finish(/* force= */ true));
            } finally {
                running.remove(part);
            }
        }
    }

    /** Hears that a large file is complete and verified. */
    public interface Arrival {
        void arrived(Path file) throws IOException;
    }

    private void run(DownloadPlan plan, PartFile part) throws AgentException, IOException, InterruptedException {
        DownloadSummary summary = swarm.transfers()
                .run(plan, part, new DownloadTarget.InPlace(), JobControl.NONE, event -> {
                    if (event instanceof AgentEvent.Progress progress) running.put(part, progress);
                });
        ofLargeFiles.accumulateAndGet(summary, DownloadSummary::after);
    }

    /** Copies the pieces that the file's cut list finds in similar files. */
    private void copyFrom(List<Path> similar, PartFile part, Path scratchFolder)
            throws IOException, InterruptedException {
        Path cutList = Files.createTempFile(scratchFolder, "cuts", "");
        try {
            if (fetchCutList(part.content(), cutList)) LocalFill.copyPieces(similar, cutList, part);
        } finally {
            Files.deleteIfExists(cutList);
        }
    }

    private boolean fetchCutList(ContentId id, Path file) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(10 + id.sizeBytes() / CUT_BYTES_PER_SECOND);
        swarm.awaitSearch();
        for (FileLink link : swarm.links()) {
            if (save(link, FilesRequest.Kind.CUTS, id, file, deadlineNanos)) return true;
        }
        return false;
    }

    /** Whether a machine that is online has all of a file. It waits only so long for further links. */
    public boolean isHeldOnline(ContentId id, Duration patience) throws InterruptedException {
        if (isListedAtALink(id)) return true;
        swarm.awaitAllLinks(patience);
        return isListedAtALink(id);
    }

    private boolean isListedAtALink(ContentId id) throws InterruptedException {
        for (FileLink link : swarm.links()) {
            try (FileLink.Answer answer = link.ask(FilesRequest.Kind.LIST, List.of(id))) {
                if (answer.readFlag()) return true;
            } catch (FileLink.Unanswered e) {
                log.debug("{} has not listed {}: {}", link.peer().name(), id.shortForm(), e.getMessage());
            }
        }
        return false;
    }

    /** Saves the records of the history that each online member lends to this machine, and returns the files by member. */
    public Map<PeerName, Path> fetchHistories(Path folder, Duration patience) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        swarm.awaitAllLinks(patience.dividedBy(4));
        Map<PeerName, Path> saved = new LinkedHashMap<>();
        for (FileLink link : swarm.links()) {
            Path file = Files.createTempFile(folder, "records", "");
            if (save(link, FilesRequest.Kind.HISTORY, swarm.origin().id(), file, deadlineNanos))
                saved.put(link.peer().name(), file);
        }
        return saved;
    }

    /** Saves an answer that the peer may first have to compute, with the few bytes that end it. */
    private static boolean save(FileLink link, FilesRequest.Kind kind, ContentId id, Path file, long deadlineNanos)
            throws IOException, InterruptedException {
        while (System.nanoTime() - deadlineNanos < 0) {
            try (FileLink.Answer answer = link.ask(kind, List.of(id));
                    OutputStream out = Files.newOutputStream(file)) {
                if (!answer.readFlag()) return false;
                while (answer.hasMore()) Channels.newChannel(out).write(answer.read(Long.MAX_VALUE));
                return true;
            } catch (FileLink.Unanswered e) {
                log.debug(
                        "{} has not answered a request for {}: {}", link.peer().name(), kind, e.getMessage());
                if (e.retryAfter().isEmpty()) return false;
                Thread.sleep(e.retryAfter().get());
            }
        }
        return false;
    }

    /** The traffic so far, without the running downloads of large files. */
    public DownloadSummary summary() {
        return swarm.summary().after(Objects.requireNonNull(ofLargeFiles.get()));
    }

    /** The progress of the running downloads of large files. */
    public List<AgentEvent.Progress> underWay() {
        return List.copyOf(running.values());
    }

    /** The bytes of a large file that its running download has received; 0 if none is running. */
    public long receivedBytes(ContentId id) {
        return running.keySet().stream()
                .filter(part -> part.content().equals(id))
                .mapToLong(PartFile::receivedBytes)
                .sum();
    }

    public long bytesUnderWay() {
        return running.values().stream().mapToLong(AgentEvent.Progress::bytes).sum();
    }

    /** Why some file does not arrive at present. */
    public Optional<String> waitingFor() {
        return Stream.concat(Stream.of(waitingFor), running.values().stream().map(AgentEvent.Progress::waitingFor))
                .filter(Objects::nonNull)
                .findFirst();
    }

    @Override
    public void close() {
        swarm.close();
    }
}
