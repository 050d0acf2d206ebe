package dev.fileswarm.agent.tracker.http;

import java.util.Optional;

/** An answer that no tracker of a known version gives: something else listens there, or the versions do not fit. */
public final class UnreadableAnswerException extends TrackerException {
    private static final long serialVersionUID = 1;

    private final boolean isPassing;
    private final String advice;

    UnreadableAnswerException(TrackerAddress address, String what, Throwable cause) {
        this(address, what, cause, false, null);
    }

    private UnreadableAnswerException(
            TrackerAddress address, String what, Throwable cause, boolean isPassing, String advice) {
        super("unexpected response from " + address.url() + ": " + what, cause);
        this.isPassing = isPassing;
        this.advice = advice;
    }

    /** Another server answered in the tracker's place, as a reverse proxy does while the tracker restarts. */
    static UnreadableAnswerException outage(TrackerHttp.Answer answer) {
        return new UnreadableAnswerException(
                answer.from(),
                ConnectFailures.foreignStatus(answer),
                null,
                true,
                answer.demand().map(ProxyDemand::advice).orElse(null));
    }

    /** What to try, if the other server has said what it wants. */
    public Optional<String> advice() {
        return Optional.ofNullable(advice);
    }

    @Override
    public boolean isPassing() {
        return isPassing;
    }
}
