package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.transport.FrameChannel;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Route;
import org.jspecify.annotations.NullMarked;

/** What UDP and TCP lanes need of their connection. Called with its lock held. */
@NullMarked
interface LaneHost {
    /** Sends a frame on the link itself. */
    void send(Frame frame);

    /** Starts the threads that read and write a lane. */
    <C extends FrameChannel> RunningLane<C> start(C channel, Route lane);

    /** A lane has ended. Its open requests return to their followers, on another thread. */
    void lost(Route lane);

    long nowNanos();
}
