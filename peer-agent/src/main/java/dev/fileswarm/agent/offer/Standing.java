package dev.fileswarm.agent.offer;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.people.BanList;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.agent.tracker.presence.PresenceListener;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How this peer stands with the tracker, and what follows from each change. Called on the presence's thread. */
public final class Standing implements PresenceListener {
    private static final Logger log = LoggerFactory.getLogger(Standing.class);

    /** Two heartbeats. The calls to a tracker that hangs take far longer to give up. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);

    private final LongSupplier nanoClock;
    private final SessionKeeper sessions;
    private final AgentLog people;
    private final OfferSync offers;
    private final BanList bans;
    private final CountDownLatch firstAnswer = new CountDownLatch(1);
    private volatile String credential;
    private volatile String state = AgentStatus.SIGNING_IN;
    private volatile TrackerException refusal;
    private volatile boolean isOnline;
    private volatile long answeredNanos;
    private boolean isDuplicateReported; // since the last sign-in

    public Standing(SessionKeeper sessions, AgentLog people, OfferSync offers, BanList bans, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.sessions = sessions;
        this.people = people;
        this.offers = offers;
        this.bans = bans;
        this.credential = sessions.credential().orElse("");
    }

    /** The newest credential; empty before the first. */
    public String credential() {
        return credential;
    }

    /** For people: connected, or why not. */
    public String state() {
        boolean isSilent = isOnline && nanoClock.getAsLong() - answeredNanos > LONGEST_SILENCE.toNanos();
        return isSilent ? "away: the tracker is not answering" : state;
    }

    public boolean isOnline() {
        return isOnline;
    }

    /** Whether the tracker would not have this peer when it was last asked. A pending upgrade counts as an outage. */
    boolean isRefused() {
        return refusal != null && !refusal.isPassing();
    }

    /** Returns the tracker's refusal of this peer, such as a ban, if that is why a call had no valid token. */
    TrackerProblemException causeOf(TrackerProblemException problem) {
        return problem.isTokenEnded() && refusal instanceof TrackerProblemException cause ? cause : problem;
    }

    /** Waits until the tracker has answered for the first time, or could not be reached. @return why it refuses, or null */
    public TrackerException awaitFirstAnswer(Duration longest) throws InterruptedException {
        firstAnswer.await(longest.toMillis(), TimeUnit.MILLISECONDS);
        return isRefused() ? refusal : null;
    }

    @Override
    public void signedIn(Session session) {
        isDuplicateReported = false;
        if (session.credential() != null) credential = session.credential();
        keep(() -> sessions.signedIn(session));
        connected();
        // at once: later it would offer what a command is about to offer, which would be told that it was offered
        // already
        offers.comparison().start();
    }

    @Override
    public void freshCredential(Lease lease) {
        credential = lease.credential();
        keep(() -> sessions.renewed(lease));
    }

    @Override
    public void renewed(Lease lease) {
        connected();
        bans.told(lease.bansVersion());
        offers.comparison().startIfDue();
    }

    @Override
    public void lost(TrackerException why) {
        isOnline = false;
        refusal = null;
        stillLost(why);
        offers.comparison().due(); // it may come back with an older store
        people.tell(new Notice.TrackerGone(why.getMessage()));
        firstAnswer.countDown();
    }

    @Override
    public void stillLost(TrackerException why) {
        state = "away: " + why.getMessage();
    }

    @Override
    public void back() {
        connected();
        people.tell(new Notice.TrackerBack());
    }

    @Override
    public void refused(TrackerException why) {
        isOnline = false;
        refusal = why;
        state = "refused: " + why.getMessage();
        people.tell(new Notice.TrackerRefused(why.getMessage()));
        firstAnswer.countDown();
    }

    @Override
    public void sharedIdentity() {
        if (isDuplicateReported) return;
        isDuplicateReported = true;
        people.say(Advice.of("another agent is running with this peer's key, probably from a copy of this home; run \"")
                .command("doctor")
                .and("\""));
    }

    @Override
    public void announcementRefused(ContentId content, TrackerProblemException why) {
        log.warn("the tracker rejected the announcement of {}: {}", content, why.getMessage());
    }

    private void connected() {
        answeredNanos = nanoClock.getAsLong();
        isOnline = true;
        refusal = null;
        state = AgentStatus.CONNECTED;
        firstAnswer.countDown();
    }

    private interface Saving {
        void run() throws IOException;
    }

    private void keep(Saving saving) {
        try {
            saving.run();
        } catch (IOException e) {
            log.warn("the session could not be saved: {}", e.getMessage());
        }
    }
}
