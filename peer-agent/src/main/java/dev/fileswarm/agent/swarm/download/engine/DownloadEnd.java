package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.text.Advice;
import java.nio.file.Path;

/** How a download ended. */
public sealed interface DownloadEnd {
    /** Every chunk is there, and the file has its name. */
    record Finished(Path file) implements DownloadEnd {}

    /** The chosen chunks are there; the unfinished file is kept. */
    record ChosenChunksFetched() implements DownloadEnd {}

    /**
     * What came is kept.
     *
     * @param message what happened and why, for people
     * @param advice what the store advises; empty for other failures
     */
    record Failed(FailureReason reason, String message, Advice advice) implements DownloadEnd {
        public Failed(FailureReason reason, String message) {
            this(reason, message, Advice.NONE);
        }
    }

    /** What came is kept. */
    record Cancelled() implements DownloadEnd {}
}
