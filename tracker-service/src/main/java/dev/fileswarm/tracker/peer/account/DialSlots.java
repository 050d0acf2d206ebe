package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Bounds the address checks in progress, in total and for each peer, so that one peer cannot keep the others waiting. Thread-safe. */
@NullMarked
final class DialSlots {
    /** An agent and a command of the same home may ask at the same time. */
    private static final int CHECKS_PER_PEER = 2;

    private final int maxDials;
    private final Duration retryAfter;
    private final List<Check> running = new ArrayList<>();

    DialSlots(int maxDials, Duration retryAfter) {
        this.maxDials = maxDials;
        this.retryAfter = retryAfter;
    }

    /** Holds its slots until it is closed. */
    final class Check implements AutoCloseable {
        private final PeerName peer;
        private final int dials;

        private Check(PeerName peer, int dials) {
            this.peer = peer;
            this.dials = dials;
        }

        @Override
        public void close() {
            synchronized (DialSlots.this) {
                running.remove(this);
            }
        }
    }

    /** Fails with status 429 instead of waiting. */
    synchronized Check take(PeerName peer, int dials) {
        if (running.stream().filter(check -> check.peer.equals(peer)).count() >= CHECKS_PER_PEER)
            throw busy("The tracker is still verifying your earlier addresses.");
        if (running.stream().mapToInt(check -> check.dials).sum() + dials > maxDials)
            throw busy("The tracker is verifying too many hosts.");
        Check check = new Check(peer, dials);
        running.add(check);
        return check;
    }

    private ProblemException busy(String reason) {
        return ProblemException.tooMany(reason + " Try again in a few seconds.", retryAfter);
    }
}
