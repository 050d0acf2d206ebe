package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.NullMarked;

/** Runs one download, and stops it as Ctrl-C does once it has waited too long for data. */
@NullMarked
final class StallWatch {
    private final Duration timeout;
    private final CountDownLatch endedOrStalled = new CountDownLatch(1);
    private volatile long activeNanos = System.nanoTime();
    private volatile boolean isStalled;

    StallWatch(Duration timeout) {
        this.timeout = timeout;
    }

    /** Returns empty if the download has stalled. */
    Optional<GetResult> run(String name, AgentListener listener, FetchHandle.Task<GetResult> download)
            throws IOException, AgentException, InterruptedException {
        AgentListener watching = event -> {
            listener.on(event);
            observe(event);
        };
        FetchHandle<GetResult> handle = FetchHandle.start(name, watching, events -> {
            try {
                return download.run(events);
            } finally {
                endedOrStalled.countDown();
            }
        });
        try {
            endedOrStalled.await();
            return isStalled ? Optional.empty() : Optional.of(handle.await());
        } finally {
            handle.cancelAndWait();
        }
    }

    /** A paused download is not stalled, since starting it again would undo the pause. */
    private void observe(AgentEvent event) {
        if (event instanceof AgentEvent.Hashing) activeNanos = System.nanoTime();
        if (!(event instanceof AgentEvent.Progress progress)) return;
        if (progress.waitingFor() == null || progress.state().equals("paused")) {
            activeNanos = System.nanoTime();
        } else if (System.nanoTime() - activeNanos > timeout.toNanos()) {
            isStalled = true;
            endedOrStalled.countDown();
        }
    }
}
