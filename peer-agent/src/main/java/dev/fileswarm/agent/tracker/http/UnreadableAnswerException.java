package dev.fileswarm.agent.tracker.http;

/** An answer that no tracker of a known version gives: something else listens there, or the versions do not fit. */
public final class UnreadableAnswerException extends TrackerException {
    private static final long serialVersionUID = 1;

    private final boolean isPassing;

    UnreadableAnswerException(TrackerAddress address, String what, Throwable cause) {
        this(address, what, cause, false);
    }

    private UnreadableAnswerException(TrackerAddress address, String what, Throwable cause, boolean isPassing) {
        super("unexpected response from " + address.url() + ": " + what, cause);
        this.isPassing = isPassing;
    }

    /** Another server answered in the tracker's place, as a reverse proxy does while the tracker restarts. */
    static UnreadableAnswerException outage(TrackerAddress address, int status) {
        return new UnreadableAnswerException(address, ConnectFailures.foreignStatus(status), null, true);
    }

    @Override
    public boolean isPassing() {
        return isPassing;
    }
}
