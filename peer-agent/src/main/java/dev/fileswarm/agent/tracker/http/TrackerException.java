package dev.fileswarm.agent.tracker.http;

import java.io.IOException;
import java.util.Optional;

/** A call to the tracker did not give what was asked for. The kinds tell what to do about it. */
public abstract sealed class TrackerException extends IOException
        permits TrackerProblemException,
                TrackerUnreachableException,
                TrackerUntrustedException,
                UnreadableAnswerException {
    private static final long serialVersionUID = 1;

    private transient Effect unknownEffect;

    TrackerException(String message, Throwable cause) {
        super(message, cause);
    }

    /** What the call may have changed in spite of this failure. */
    public Optional<Effect> unknownEffect() {
        return Optional.ofNullable(unknownEffect);
    }

    public void markUnknown(Effect effect) {
        unknownEffect = effect;
    }

    /** For a caller that can tell from the refusal of a repeat that nothing has changed. */
    public void markKnown() {
        unknownEffect = null;
    }

    /** Whether the tracker is away or not ready, so that the same call may well succeed later. */
    public boolean isPassing() {
        return false;
    }

    /** Whether a quota is used up. Unlike a rate limit, that does not end by waiting alone. */
    public boolean isQuotaExceeded() {
        return false;
    }
}
