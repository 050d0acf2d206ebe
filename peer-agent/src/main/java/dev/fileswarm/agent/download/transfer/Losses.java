package dev.fileswarm.agent.download.transfer;

import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.diagnosis.Finding;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Finds out whether the content of a download has lost its last copy, and what has taken its place. */
@NullMarked
public interface Losses {
    /** Returns a listener that adds the cause to the events of a waiting download, and tells its job of a successor. */
    AgentListener watch(FetchRequest request, JobControl job, AgentListener listener);

    /** Finds the offer that has replaced a request's file. Empty also if the tracker does not answer in time. */
    CompletableFuture<Optional<Finding>> findReplacement(FetchRequest request);
}
