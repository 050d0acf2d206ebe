package dev.fileswarm.agent.tracker.http;

import org.jspecify.annotations.NullMarked;

/** One request through all its repeats, which knows whether a tracker may have acted without saying so. Not thread-safe. */
@NullMarked
public final class Delivery {
    private final Query query;
    private int unanswered;

    public Delivery(Query query) {
        this.query = query;
    }

    Query query() {
        return query;
    }

    /** A connection is open, and the request is about to be written. */
    void sending() {
        unanswered++;
    }

    /** A server error can follow a write, and so can a proxy's page in place of the tracker's answer. */
    void answered(TrackerHttp.Answer answer) {
        boolean isDefinite = answer.isSuccess() ? !Answers.isForeign(answer) : answer.status() < 500;
        if (isDefinite) unanswered--;
    }

    /** Whether a sending has had no definite answer. The refusal of a repeat does not settle that. */
    public boolean isInDoubt() {
        return unanswered > 0;
    }

    boolean maySendAgain() {
        return query.isRepeatable() || !isInDoubt();
    }

    /** Marks the request's failure if its effect is unknown. */
    public TrackerException failed(TrackerException failure) {
        if (isInDoubt()) query.effect().ifPresent(failure::markUnknown);
        return failure;
    }
}
