package dev.fileswarm.agent.gateway.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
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

    Fetches(ChunkCache cache, Path scratchFolder, ContentReader.Swarm swarm) {
        this.cache = cache;
        this.scratchFolder = scratchFolder;
        this.swarm = swarm;
    }

    /** Returns the download of a content, which is started unless it runs. */
    synchronized Fetch of(ScopedContent content) throws AgentException {
        if (isClosed) throw ErrorCode.AGENT_ENDING.exception("the gateway is stopping", "");
        Fetch known = running.get(content);
        if (known != null) return known;
        Fetch fetch = new Fetch(content, cache, scratchFolder);
        running.put(content, fetch);
        fetch.start(swarm.transfers(), () -> {
            remove(content, fetch);
            swarm.library().announce(content.id()); // also wakes the readers, which fail or start another download
        });
        return fetch;
    }

    private synchronized void remove(ScopedContent content, Fetch ended) {
        running.remove(content, ended);
    }

    @Override
    public void close() {
        List<Fetch> fetches;
        synchronized (this) {
            isClosed = true;
            fetches = List.copyOf(running.values());
        }
        fetches.forEach(Fetch::cancelAndWait);
    }
}
