package dev.fileswarm.agent.sharing.download.targets;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.download.engine.RunningDownload;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets one download at a time fetch a content, since a link serves a content to only one. The others wait in order, and then
 * usually find their chunks in the library. Thread-safe.
 */
@NullMarked
final class ContentQueue {
    /** How often a waiting download reports its progress, as a running one does. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(250);

    /** What a download is for. */
    sealed interface Purpose {
        /** As the progress of a waiting download names it. */
        String description();

        /** A file or folder on disk. */
        record Saving(String description) implements Purpose {}

        /** Output that advances only as fast as it is read. */
        record Streaming(String description) implements Purpose {}

        /** A download that gives way to any other; {@code cancel} must not block. */
        record OnDemand(String description, Runnable cancel) implements Purpose {}
    }

    @GuardedBy("this")
    private final Map<ContentId, Deque<Turn>> lines = new HashMap<>();

    /** The place of one download in the line of its content. */
    final class Turn implements AutoCloseable {
        private final ContentId content;
        private final Purpose purpose;
        private final CountDownLatch isFirst = new CountDownLatch(1);
        private volatile @Nullable RunningDownload engine;

        private Turn(ContentId content, Purpose purpose) {
            this.content = content;
            this.purpose = purpose;
        }

        @Override
        public void close() {
            leave(this);
        }
    }

    /**
     * Waits until no earlier download has the content.
     *
     * @param idleTimeoutSeconds how long the download ahead may be without a source; null for no limit
     */
    Turn take(
            ContentId content,
            Purpose purpose,
            @Nullable Long idleTimeoutSeconds,
            JobControl job,
            AgentListener listener)
            throws AgentException, InterruptedException {
        Turn turn = enter(content, purpose);
        try {
            Patience patience = new Patience(idleTimeoutSeconds);
            while (turn.isFirst.getCount() > 0
                    && !turn.isFirst.await(PROGRESS_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                Turn first = first(content);
                if (first.equals(turn)) break;
                String reason = "the same content is being downloaded as " + first.purpose.description();
                RunningDownload engine = first.engine;
                if (engine != null && patience.isOver(engine.progress(), System.nanoTime())) {
                    throw ErrorCode.NO_SOURCE.exception(
                            "gave up waiting: " + reason + ", and receives no data",
                            Advice.of("see what that download is waiting for: ").command("why"));
                }
                job.queued(reason);
                job.cancellable(listener)
                        .on(new AgentEvent.Progress("queued", 0, content.sizeBytes(), 0, null, List.of(), reason));
            }
            job.queued(null);
            return turn;
        } catch (AgentException | InterruptedException | RuntimeException e) {
            turn.close();
            throw e;
        }
    }

    /** Records the engine of the download whose turn it is, from which the others learn whether it is idle. */
    void started(RunningDownload engine) {
        first(engine.content()).engine = engine;
    }

    private synchronized Turn enter(ContentId content, Purpose purpose) throws AgentException {
        Deque<Turn> line = lines.computeIfAbsent(content, _ -> new ArrayDeque<>());
        for (Turn earlier : line) {
            if (earlier.purpose instanceof Purpose.OnDemand onDemand)
                onDemand.cancel().run();
            // One program may read both streams in step, as diff does, and would wait for ever.
            if (earlier.purpose instanceof Purpose.Streaming && purpose instanceof Purpose.Streaming) {
                throw ErrorCode.CONTENT_BEING_FETCHED.exception(
                        "the same content is already being downloaded as " + earlier.purpose.description(),
                        Advice.toRepeat("repeat the command when that has finished, or save the content to a file"));
            }
        }
        Turn turn = new Turn(content, purpose);
        line.addLast(turn);
        line.getFirst().isFirst.countDown();
        return turn;
    }

    private synchronized Turn first(ContentId content) {
        return Objects.requireNonNull(lines.get(content)).getFirst();
    }

    private synchronized void leave(Turn turn) {
        Deque<Turn> line = Objects.requireNonNull(lines.get(turn.content));
        line.remove(turn);
        if (line.isEmpty()) lines.remove(turn.content);
        else line.getFirst().isFirst.countDown();
    }
}
