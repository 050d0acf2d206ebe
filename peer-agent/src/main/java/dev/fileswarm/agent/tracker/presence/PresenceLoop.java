package dev.fileswarm.agent.tracker.presence;

import dev.fileswarm.agent.tracker.PresenceState;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.http.TrackerUntrustedException;
import dev.fileswarm.agent.tracker.http.UnreadableAnswerException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.content.ContentId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Does one step after the other: signs in, announces, sends heartbeats. Used by one thread; waits for nothing but calls. */
final class PresenceLoop {
    private final PresenceState state;
    private final Announcer announcer;
    private final PresenceCalls calls;
    private final PresenceListener listener;
    private final LongSupplier nanoClock;
    private boolean isSettled;
    private boolean isListening;
    private volatile boolean isEnding;
    private volatile boolean isCheckAsked;
    private volatile boolean isTokenAsked;
    private volatile boolean isSignInNext;
    private volatile boolean isReconnecting = true;
    private volatile TrackerProblemException dueUpgrade; // null unless the last call was refused for a version

    PresenceLoop(
            PresenceState state,
            Announcer announcer,
            PresenceCalls calls,
            PresenceListener listener,
            LongSupplier nanoClock) {
        this.state = state;
        this.announcer = announcer;
        this.calls = calls;
        this.listener = listener;
        this.nanoClock = nanoClock;
    }

    /** Does what is due, if anything. @return when there is more to do, on the clock */
    long step() {
        long now = nanoClock.getAsLong();
        if (isCheckAsked) {
            isCheckAsked = false;
            state.check(now);
        }
        if (isTokenAsked) {
            isSignInNext = true; // until this step knows better
            isTokenAsked = false;
            state.answered(now);
            state.check(now);
        }
        switch (state.next(now, announcer.dueNanos(now))) {
            case SIGN_IN -> signIn();
            case HEARTBEAT -> heartbeat(now);
            case ANNOUNCE -> announce(now);
            case WAIT -> {}
        }
        isReconnecting = state.isReconnecting();
        isSignInNext = state.isSignInNext(nanoClock.getAsLong());
        return state.wakeNanos(announcer.dueNanos(nanoClock.getAsLong()));
    }

    /** The next step sends a heartbeat, where this peer is signed in. */
    void check() {
        isCheckAsked = true;
    }

    /** A call was refused for its token: the next steps find out whether that has ended, and sign in. */
    void askForToken() {
        isTokenAsked = true;
    }

    /** Whether it is still worth waiting for what was {@linkplain #askForToken asked for}. */
    boolean isTokenDue() {
        return isTokenAsked || isSignInNext;
    }

    boolean isReconnecting() {
        return isReconnecting;
    }

    void failIfUpgradeIsDue() throws TrackerProblemException {
        TrackerProblemException refusal = dueUpgrade;
        if (refusal != null) throw refusal.repeated();
    }

    /** From now on failures are not told: they come from calls that were cut off. */
    void end() {
        isEnding = true;
    }

    private void signIn() {
        try {
            Session session = calls.signIn();
            dueUpgrade = null;
            announcer.signedIn(nanoClock.getAsLong());
            isSettled = false;
            isListening = hasPort(session.peer().addresses());
            boolean isBack = state.signedIn(nanoClock.getAsLong());
            listener.signedIn(session);
            if (isBack) listener.back();
        } catch (TrackerException e) {
            failed(e);
        }
    }

    private void heartbeat(long askedNanos) {
        try {
            renewed(calls.heartbeat(), askedNanos);
        } catch (TrackerException e) {
            failed(e);
        }
    }

    private void announce(long askedNanos) {
        Announcer.Batch batch = announcer.take(askedNanos);
        try {
            Lease lease = calls.announce(batch);
            announcer.acknowledged(batch);
            renewed(lease, askedNanos);
        } catch (TrackerProblemException e) {
            if (e.isQuotaExceeded()) {
                announcer
                        .overQuota(batch, nanoClock.getAsLong())
                        .ifPresent(content -> listener.announcementRefused(content, e));
                if (!isSettled) state.check(askedNanos);
            } else if (e.isTokenEnded() || e.isPassing() || isAboutThisPeer(e)) {
                announcer.failed(batch);
                failed(e);
            } else {
                ContentId givenUp = announcer.refused(batch);
                if (givenUp != null) listener.announcementRefused(givenUp, e);
            }
        } catch (TrackerException e) {
            announcer.failed(batch);
            failed(e);
        }
    }

    private void renewed(Lease lease, long askedNanos) {
        long now = nanoClock.getAsLong();
        boolean hasLapsed = state.hasLapsed(now);
        boolean isBack = state.renewed(now);
        if (announcer.stored(lease.epoch(), lease.sequence(), askedNanos)) {
            state.displaced(now);
            listener.sharedIdentity();
        } else if (hasLapsed) {
            announcer.tellEverything();
        }
        if (isListening && lease.addresses() != null && !lease.addresses().isEmpty() && !hasPort(lease.addresses()))
            state.unlisted(now);
        if (lease.credential() != null) listener.freshCredential(lease);
        listener.renewed(lease);
        if (!isSettled) listener.settled();
        isSettled = true;
        if (isBack) listener.back();
    }

    private static boolean hasPort(List<PeerEndpoint> addresses) {
        return addresses.stream().anyMatch(address -> address != null && address.tcpPort() != 0);
    }

    private void failed(TrackerException failure) {
        if (isEnding) return;
        long now = nanoClock.getAsLong();
        dueUpgrade = null;
        switch (failure) {
            // A restored tracker may have an earlier version on record, which only a sign-in corrects.
            case TrackerProblemException problem
            when (problem.isTokenEnded() || problem.needsUpgrade()) && state.isSignedIn() -> {
                announcer.signedOut();
                state.tokenEnded(now);
            }
            case TrackerProblemException problem
            when problem.needsUpgrade() -> {
                dueUpgrade = problem;
                refused(problem, now);
            }
            case TrackerProblemException problem
            when problem.isPassing() -> {
                long wait = TimeUnit.MILLISECONDS.toNanos(problem.retryAfterMillis());
                unreachable(failure, now, wait);
            }
            case TrackerProblemException problem -> refused(problem, now);
            case TrackerUntrustedException untrusted -> refused(untrusted, now);
            case TrackerUnreachableException gone -> unreachable(gone, now, 0);
            case UnreadableAnswerException odd -> unreachable(odd, now, 0);
        }
    }

    private void unreachable(TrackerException why, long now, long waitNanos) {
        if (state.unreachable(now, waitNanos)) listener.lost(why);
        else listener.stillLost(why);
    }

    private void refused(TrackerException why, long now) {
        announcer.signedOut();
        if (state.refused(now, why.getMessage())) listener.refused(why);
    }

    /** Refusals that hit any announcement, so that none of them is to blame. */
    private static boolean isAboutThisPeer(TrackerProblemException problem) {
        return problem.status() == 403 || problem.is(ProblemCode.UNKNOWN_PEER);
    }
}
