package dev.fileswarm.agent.download.transfer;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.diagnosis.Finding;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** What a download job produces. The job manager knows a target only through this interface. Creating one touches no disk. */
@NullMarked
public interface JobTarget {
    /** Fails if the request is malformed. The other methods assume that it is not. */
    void validate() throws AgentException;

    /** Fails if something is in the way that can be seen without reading it. */
    void requireAvailable() throws AgentException, StoreException;

    /**
     * Opens and serves the partial data of an earlier run, unless it is open.
     *
     * @param verification hears the progress if the data has to be verified, and may cancel that
     */
    void servePartialData(AgentListener verification);

    /** Asks whether a failed download's content has given way to another, so that a retry is of no use. Never fails. */
    default CompletableFuture<Optional<Finding>> findReplacement() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Runs the engine until everything that was requested has arrived, and gives a complete target its final name.
     *
     * @throws InterruptedException if the engine was cancelled or the thread was interrupted
     * @throws java.util.concurrent.CancellationException if {@link JobControl#requireWanted} threw it
     */
    JobResult download(JobControl job, AgentListener listener) throws AgentException, IOException, InterruptedException;
}
