package dev.fileswarm.agent.download.reader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.swarm.download.engine.DownloadSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The running downloads of the cache, at most one for each content. Thread-safe. */
final class Fetches implements AutoCloseable {
    private final ChunkCache cache;
    private final Path scratchFolder;
    private final ContentReader.Swarm swarm;

    @GuardedBy("this")
    private final Map<ScopedContent, Fetch> running = new HashMap<>();

    @GuardedBy("this")
    private boolean isClosed;

    @GuardedBy("this")
    private DownloadSummary fetched = DownloadSummary.NOTHING;

    Fetches(ChunkCache cache, Path scratchFolder, ContentReader.Swarm swarm) {
        this.cache = cache;
        this.scratchFolder = scratchFolder;
        this.swarm = swarm;
    }

    /** Returns the download of a content, which is started unless it runs. */
    synchronized Fetch of(ScopedContent content) throws AgentException {
        if (isClosed) throw ErrorCode.AGENT_ENDING.exception("the gateway or the mount is stopping", "");
        Fetch known = running.get(content);
        if (known != null) return known;
        Fetch fetch = new Fetch(content, cache, scratchFolder);
        running.put(content, fetch);
        fetch.start(swarm, summary -> {
            remove(content, fetch, summary);
            swarm.library().announce(content.id()); // also wakes the readers, which fail or start another download
        });
        return fetch;
    }

    private synchronized void remove(ScopedContent content, Fetch ended, DownloadSummary summary) {
        fetched = summary.after(fetched);
        running.remove(content, ended);
    }

    /** See {@link ContentReader#finishDownloads}. */
    DownloadSummary finish() throws AgentException, IOException, InterruptedException {
        for (Fetch fetch : all()) fetch.finish();
        synchronized (this) {
            DownloadSummary taken = fetched;
            fetched = DownloadSummary.NOTHING;
            return taken;
        }
    }

    private synchronized List<Fetch> all() {
        return List.copyOf(running.values());
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        all().forEach(Fetch::cancelAndWait);
    }
}
