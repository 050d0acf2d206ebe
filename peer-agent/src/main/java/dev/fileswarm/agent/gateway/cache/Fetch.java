package dev.fileswarm.agent.gateway.cache;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.peer.selection.Demand;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.sharing.download.targets.OnDemandTransfers;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one download that fills the cache's demand for a content, however many readers there are. Thread-safe. */
final class Fetch implements OnDemandTransfers.Client, StagedChunks.Receiver {
    private static final Logger log = LoggerFactory.getLogger(Fetch.class);

    private final ScopedContent content;
    private final ChunkCache cache;
    private final Path scratchFolder;
    private final CompletableFuture<FetchHandle<Boolean>> handle = new CompletableFuture<>();
    private volatile long writtenNanos = System.nanoTime() - TimeUnit.DAYS.toNanos(1);
    private volatile Runnable wake = () -> {};
    private volatile @Nullable PartFile part;

    private volatile @Nullable AgentException failure;

    Fetch(ScopedContent content, ChunkCache cache, Path scratchFolder) {
        this.content = content;
        this.cache = cache;
        this.scratchFolder = scratchFolder;
    }

    /** Starts the download, which runs {@code onEnd} as its last action. */
    void start(OnDemandTransfers transfers, Runnable onEnd) {
        handle.complete(FetchHandle.start(content.id().shortForm(), _ -> {}, listener -> {
            try {
                run(transfers, listener);
                return true;
            } finally {
                onEnd.run();
            }
        }));
    }

    private void run(OnDemandTransfers transfers, AgentListener listener) {
        try {
            transfers.run(content.id(), this, listener);
        } catch (AgentException e) {
            failure = e;
        } catch (IOException e) {
            failure = DiskProblems.of(
                    e instanceof StoreException known ? known : StoreException.of(e, "write", scratchFolder));
        } catch (InterruptedException e) {
            log.debug("The gateway's download of {} was stopped", content);
        } catch (RuntimeException e) {
            log.error("The gateway's download of {} failed", content, e);
            failure = ErrorCode.INTERNAL.exception("internal error", "see the agent's log");
        }
    }

    /** Makes the download read the demand now instead of at its next tick. */
    void wake() {
        wake.run();
    }

    /** Returns how long ago data last arrived. */
    long idleNanos() {
        return System.nanoTime() - writtenNanos;
    }

    Optional<String> reasonForWaiting() {
        return handle.join().progress().map(AgentEvent.Progress::obstacle);
    }

    void requireNoFailure() throws AgentException {
        AgentException known = failure;
        if (known != null) throw known;
    }

    @Override
    public PartFile openPart() throws IOException {
        PrivateFiles.createFolder(scratchFolder);
        PartFile opened = PartFile.open(
                scratchFolder,
                content.id().toString(),
                content,
                HashProgress.NONE,
                path -> new StagedChunks(path, content.layout(), this));
        part = opened;
        return opened;
    }

    /** A chunk is stored before the part file holds it, so one that is held and not stored has been evicted. */
    @Override
    public Demand demand(PartFile opened) {
        ChunkSet evicted = opened.held();
        evicted.removeAll(cache.stored(content));
        opened.release(evicted);
        return cache.demand(content);
    }

    @Override
    public void started(Runnable wakeEngine) {
        wake = wakeEngine;
    }

    @Override
    public void cancel() {
        handle.join().cancel();
    }

    void cancelAndWait() {
        handle.join().cancelAndWait();
    }

    @Override
    public void blocksWritten() {
        writtenNanos = System.nanoTime();
    }

    @Override
    public void chunkVerified(ChunkIndex chunk, Path file) throws IOException {
        cache.store(content.scope(), Objects.requireNonNull(part).manifest().orElseThrow(), chunk, file);
    }
}
