package dev.fileswarm.agent.peer.transport.udp;

/** Why an association ended. */
enum EndReason {
    DONE(0, "no longer needed"),
    NO_WAY_THROUGH(1, "no reply; a firewall may be blocking UDP"),
    SILENCE(2, "idle timeout"),
    PROTOCOL_ERROR(3, "the peer violated the protocol"),
    OTHER_SIDE(4, "closed by the peer"),
    NO_KEYS(5, "the key update timed out"),
    FAULT(6, "internal error; see the log");

    private final int code;
    private final String text;

    EndReason(int code, String text) {
        this.code = code;
        this.text = text;
    }

    int code() {
        return code;
    }

    @Override
    public String toString() {
        return text;
    }
}
