package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.wire.Frame;
import java.time.Duration;

/** A lane with what is to be sent on it. Its methods are called with the connection's lock held. */
final class RunningLane<C extends FrameChannel> {
    private final C lane;
    private final Outbox outbox;
    private final LinkWriter writer;
    private int number;

    RunningLane(C lane, Outbox outbox, LinkWriter writer) {
        this.lane = lane;
        this.outbox = outbox;
        this.writer = writer;
    }

    C lane() {
        return lane;
    }

    /** The number of the offer that it began with. */
    int number() {
        return number;
    }

    void number(int first) {
        number = first;
    }

    /** @return false if there is no upload slot for it */
    boolean serve(ServeJob job) {
        if (!writer.mayServe(job)) return false;
        outbox.addJob(job);
        writer.wake();
        return true;
    }

    void send(Frame frame) {
        outbox.add(frame);
        writer.wake();
    }

    boolean isStalled(long nowNanos, Duration limit) {
        return writer.isStalled(nowNanos, limit);
    }

    void dropJob(int request) {
        outbox.dropJob(request);
    }

    void close() {
        outbox.close();
        writer.wake();
    }
}
