package dev.fileswarm.agent.peer.wire;

/** Asks for blocks as {@link Request} does, to be answered on a lane. */
public record LaneRequest(Route lane, Request request) implements Frame {
    /** A request for the UDP lane. */
    public LaneRequest(Request request) {
        this(Route.UDP, request);
    }
}
