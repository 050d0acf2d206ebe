package dev.fileswarm.agent.swarm.download.engine;

/** A source could not be reached. The message says why, for people. */
public final class DialFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether trying again can help. */
    public enum Kind {
        /** No answer, too slow: later it may work. */
        UNREACHABLE,
        /** It is there, and has as many links as it wants: later it may work. */
        FULL,
        /** The credential of one of the two is not good now: a heartbeat to the tracker brings a new one. */
        CREDENTIAL,
        /** One of the two has blocked the other, the peer has an unexpected key, or they speak no common version. */
        REFUSED
    }

    private final Kind kind;

    public DialFailedException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
