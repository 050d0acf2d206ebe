package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.time.Backoff;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * When to sign in, when to send a heartbeat, and how long to wait after a failure. Pure: the time and the dice are arguments.
 *
 * <pre>
 *   SIGNED_OUT --signedIn--> ONLINE --tokenEnded--> SIGNED_OUT
 *   SIGNED_OUT --unreachable, refused--> SIGNED_OUT (waits)
 *   ONLINE --unreachable--> ONLINE (waits; the token may still be good)
 * </pre>
 *
 * Used by one thread.
 */
public final class PresenceState {
    static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(10);
    static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    private static final Backoff AFTER_REFUSAL = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(1));

    /** Longer than a heartbeat interval, so that an agent that still competes for the name postpones the repair again. */
    static final long REPAIR_DELAY_NANOS = TimeUnit.SECONDS.toNanos(12);

    private final RandomGenerator random;
    private boolean isSignedIn;
    private int failures;
    private int tokensEnded;
    private long notBeforeNanos;
    private long lastRenewedNanos;
    private long repairNanos = Long.MAX_VALUE;
    private boolean isToldLost;

    /** The refusal that was told last; null if that was an outage. */
    private String toldRefusal;

    /** Whether the present pause is to spare a tracker that seems to be away, and nobody else's wish. */
    private boolean isAwayPause;

    /** What to do now. */
    public enum Step {
        WAIT,
        SIGN_IN,
        HEARTBEAT,
        ANNOUNCE
    }

    public PresenceState(RandomGenerator random, long nowNanos) {
        this.random = random;
        this.notBeforeNanos = nowNanos;
    }

    /** @param announceNanos when an announcement is due; {@link Long#MAX_VALUE} for never */
    public Step next(long nowNanos, long announceNanos) {
        if (nowNanos < notBeforeNanos) return Step.WAIT;
        if (!isSignedIn || nowNanos >= repairNanos) return Step.SIGN_IN;
        // After a failure a heartbeat goes first: it is small, and tells what the tracker still knows.
        if (failures == 0 && announceNanos <= nowNanos) return Step.ANNOUNCE;
        if (failures > 0 || nowNanos >= lastRenewedNanos + HEARTBEAT_NANOS) return Step.HEARTBEAT;
        return Step.WAIT;
    }

    /** When {@link #next} will say something other than WAIT, if nothing else happens. */
    public long wakeNanos(long announceNanos) {
        if (!isSignedIn || failures > 0) return notBeforeNanos;
        return Math.max(
                notBeforeNanos, Math.min(lastRenewedNanos + HEARTBEAT_NANOS, Math.min(announceNanos, repairNanos)));
    }

    /** Another agent has announced under this name. Once it is quiet, a new sign-in restores the ports and offers. */
    public void displaced(long nowNanos) {
        repairNanos = nowNanos + REPAIR_DELAY_NANOS;
    }

    /** The tracker lacks this agent's port, as after a sign-in from a copy of the home. */
    public void unlisted(long nowNanos) {
        if (repairNanos == Long.MAX_VALUE) displaced(nowNanos);
    }

    public boolean isSignedIn() {
        return isSignedIn;
    }

    /** @return whether this ends a time without a tracker that was told of */
    public boolean signedIn(long nowNanos) {
        isSignedIn = true;
        repairNanos = Long.MAX_VALUE;
        return reached(nowNanos);
    }

    /** A heartbeat or an announcement was answered. @return as {@link #signedIn} */
    public boolean renewed(long nowNanos) {
        tokensEnded = 0;
        return reached(nowNanos);
    }

    /** There is a hint that the tracker may be gone: a heartbeat is due. */
    public void check(long nowNanos) {
        lastRenewedNanos = Math.min(lastRenewedNanos, nowNanos - HEARTBEAT_NANOS);
    }

    /** Somebody else has just had an answer: the tracker is not away. */
    public void answered(long nowNanos) {
        if (isAwayPause) notBeforeNanos = nowNanos;
    }

    /** Whether the agent has no confirmed session, although the tracker has not refused it. */
    public boolean isReconnecting() {
        boolean isRefused = isToldLost && toldRefusal != null;
        return !isRefused && (!isSignedIn || failures > 0);
    }

    public boolean isSignInNext(long nowNanos) {
        return !isSignedIn && nowNanos >= notBeforeNanos;
    }

    /** Whether the lease has run out since it was last renewed, so that the tracker may have forgotten what is held. */
    public boolean hasLapsed(long nowNanos) {
        return isSignedIn && nowNanos - lastRenewedNanos > LEASE_NANOS;
    }

    /**
     * No tracker answered, or it could not do it now.
     *
     * @param waitNanos how long the tracker asked to wait; 0 where it did not
     * @return whether that is news
     */
    public boolean unreachable(long nowNanos, long waitNanos) {
        notBeforeNanos = nowNanos + Math.max(waitNanos, growing(failures));
        isAwayPause = waitNanos == 0;
        failures++;
        return lost(null);
    }

    /** The tracker refuses this peer: only a person can change that, so it is asked seldom. @return whether that is news */
    public boolean refused(long nowNanos, String reason) {
        isSignedIn = false;
        failures++;
        notBeforeNanos = nowNanos + AFTER_REFUSAL.delay(0, random).toNanos();
        isAwayPause = false;
        return lost(reason);
    }

    /** The token is no good any more. At once to the sign-in, but not in a circle. */
    public void tokenEnded(long nowNanos) {
        isSignedIn = false;
        notBeforeNanos = nowNanos + (tokensEnded == 0 ? 0 : growing(tokensEnded));
        isAwayPause = false;
        tokensEnded++;
    }

    private boolean reached(long nowNanos) {
        failures = 0;
        lastRenewedNanos = nowNanos;
        notBeforeNanos = nowNanos;
        boolean isBack = isToldLost;
        isToldLost = false;
        return isBack;
    }

    private boolean lost(String refusal) {
        boolean isNews = !isToldLost || !Objects.equals(refusal, toldRefusal);
        toldRefusal = refusal;
        isToldLost = true;
        return isNews;
    }

    private long growing(int earlierFailures) {
        return BACKOFF.delay(earlierFailures, random).toNanos();
    }
}
