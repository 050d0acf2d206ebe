package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.AgentException.Kind;
import dev.fileswarm.agent.service.error.ErrorCode;

/** An error that is answered with a given HTTP status. */
public final class Refusal extends AgentException {
    private final int status;

    public Refusal(int status, String message, String advice) {
        this(status, message, Advice.of(advice));
    }

    public Refusal(int status, String message, Advice advice) {
        super(Kind.FAILED, "http-" + status, message, advice, null);
        this.status = status;
    }

    public int status() {
        return status;
    }

    /** The same with a longer message. */
    public Refusal adding(String more) {
        return new Refusal(status, getMessage() + more, advice());
    }

    /** Returns the HTTP status for any error. */
    static int statusOf(AgentException failure) {
        if (failure instanceof Refusal refusal) return refusal.status;
        if (failure.is(ErrorCode.DISK_FULL)) return 507;
        if (failure.is(ErrorCode.DISK_FAILED) || failure.is(ErrorCode.INTERNAL)) return 500;
        return switch (failure.kind()) {
            case USAGE -> 400;
            case NOT_FOUND -> 404;
            case INTEGRITY -> 502;
            // The client has been admitted, so it is the tracker or the swarm that fails or refuses.
            case NO_PEERS, NOT_ALLOWED, FAILED, INTERRUPTED -> 503;
        };
    }
}
