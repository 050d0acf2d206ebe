package dev.fileswarm.agent.download.transfer;

import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The view that a {@link JobTarget} has of the job that downloads it. */
@NullMarked
public interface JobControl {
    /** For a transfer that belongs to no job. */
    JobControl NONE = new JobControl() {};

    /** Whether a caller waits for the result, so that its data is verified before that of other jobs. */
    default boolean isAwaited() {
        return true;
    }

    /** Whether the user has paused the job, so that other downloads must not wait for it. */
    default boolean isPaused() {
        return false;
    }

    /** Throws a {@link java.util.concurrent.CancellationException} if the job was cancelled or the agent is shutting down */
    default void requireWanted() {}

    /** The target was not refused, and has this many bytes from an earlier run. */
    default void opened(long receivedBytes) {}

    /** Says why the job waits for another download of its content; null when it no longer does. */
    default void queued(@Nullable String reason) {}

    /** Says what the publisher did to the version or file that the job waits for; null if nothing is known. */
    default void lost(@Nullable String cause) {}

    /** The job's version is lost, and its tag means another one now. A job that follows the tag throws, which ends this download. */
    default void overtakenBy(FetchRequest.Tree successor) {}

    /** The job's file is lost, and its owner offers another one under its name. A running job throws, and then fails with this cause. */
    default void replacedBy(FetchRequest.File successor, String cause) {}

    /** Puts an engine under the control of the job. */
    default void engineStarted(RunningDownload engine) {}

    /** Says how far a download is that has no single engine. */
    default void progressed(AgentEvent.Progress progress) {}

    /** At least one byte has been written. May be called repeatedly. */
    default void dataArrived() {}

    /** Wraps a listener so that long work outside the engine, such as hashing, ends at its next progress event. */
    default AgentListener cancellable(AgentListener listener) {
        return event -> {
            requireWanted();
            listener.on(event);
        };
    }
}
