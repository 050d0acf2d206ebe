package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Goodbye;
import dev.fileswarm.agent.peer.wire.MirrorFrame;
import dev.fileswarm.protocol.content.ContentId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * What a link's writer has to do: short frames first, then what is held, then what was asked for, in the order in which it was
 * asked. Bounded, whatever the other side does or fails to read. Not thread-safe: guarded by its connection's lock.
 */
final class Outbox {
    /** Short frames that may wait; more pile up only for a peer that asks and does not read. */
    static final int MAX_FRAMES = 4_096;

    /** What the writer does next. */
    sealed interface Work {
        record Frames(List<Frame> frames) implements Work {}

        /** Tell all that is held of the content. */
        record TellHeld(ContentId content) implements Work {}

        record Serve(ServeJob job) implements Work {}

        /** Close this direction. */
        record Finish() implements Work {}
    }

    private final News news = new News();
    private final ArrayDeque<Frame> frames = new ArrayDeque<>();
    private final ArrayDeque<ServeJob> jobs = new ArrayDeque<>();

    /** Short answers about files, which would otherwise wait behind all blocks that a download has asked for. */
    private final ArrayDeque<ServeJob> urgentJobs = new ArrayDeque<>();

    private boolean isClosing;
    private int mirrorAnswers;

    /** @return false if too many are waiting */
    boolean add(Frame frame) {
        if (isClosing) return true;
        frames.add(frame);
        if (frame instanceof MirrorFrame.Answer && ++mirrorAnswers == MirrorCalls.MAX_OPEN + 1) return false;
        return frames.size() <= MAX_FRAMES;
    }

    void addJob(ServeJob job) {
        if (!isClosing) (job instanceof ServeJob.OfFiles files && files.asked().isShort() ? urgentJobs : jobs).add(job);
    }

    News news() {
        return news;
    }

    /** Drops everything but the goodbye, if there is one, and then closes. */
    void close() {
        isClosing = true;
        Frame last = frames.peekLast();
        frames.clear();
        jobs.clear();
        urgentJobs.clear();
        if (last instanceof Goodbye) frames.add(last);
    }

    /** The job with this number is not wanted any more. */
    void dropJob(int request) {
        jobs.removeIf(job -> job.request() == request);
        urgentJobs.removeIf(job -> job.request() == request);
    }

    /** Whether the job is the next one still; false once it was dropped. */
    boolean isWanted(ServeJob job) {
        return jobs.peek() == job || urgentJobs.peek() == job;
    }

    /** The job has its whole answer. */
    void finished(ServeJob job) {
        if (!urgentJobs.remove(job)) jobs.remove(job);
    }

    boolean hasWork(long nowNanos) {
        return isClosing
                || !frames.isEmpty()
                || news.nanosToDue(nowNanos) == 0
                || !jobs.isEmpty()
                || !urgentJobs.isEmpty();
    }

    /** What to do next; null if there is nothing. A job stays in place until it is {@link #finished}. */
    Work next(long nowNanos) {
        if (!frames.isEmpty()) {
            List<Frame> all = new ArrayList<>(frames);
            frames.clear();
            mirrorAnswers = 0;
            return new Work.Frames(all);
        }
        if (!isClosing && news.nanosToDue(nowNanos) == 0) return news.take(nowNanos);
        if (!urgentJobs.isEmpty()) return new Work.Serve(urgentJobs.peek());
        if (!jobs.isEmpty()) return new Work.Serve(jobs.peek());
        return isClosing ? new Work.Finish() : null;
    }
}
