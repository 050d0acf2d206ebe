package dev.fileswarm.agent.tracker.presence;

import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import java.util.List;

/** The real tracker's part in a presence. */
final class TrackerPresenceCalls implements PresenceCalls {
    private final TrackerClient tracker;
    private final Presence.Identity identity;
    private final SignOn signOn;

    TrackerPresenceCalls(TrackerClient tracker, Presence.Identity identity) {
        this.tracker = tracker;
        this.identity = identity;
        this.signOn = new SignOn(tracker, identity.signer(), identity.knownTrackerId());
    }

    @Override
    public Session signIn() throws TrackerException {
        try {
            Session session = session();
            tracker.useToken(session.token());
            return session;
        } catch (TrackerException e) {
            tracker.useToken(null); // an open tracker lets strangers look around, but nobody whose token has ended
            throw e;
        }
    }

    @Override
    public Lease heartbeat() throws TrackerException {
        return tracker.heartbeat(identity.name());
    }

    @Override
    public Lease announce(Announcer.Batch batch) throws TrackerException {
        return tracker.announce(batch.epoch(), batch.sequence(), batch.announcements(), batch.full());
    }

    private Session session() throws TrackerException {
        try {
            return signOn.signIn(identity.name(), identity.ports());
        } catch (TrackerProblemException e) {
            if (!e.is(ProblemCode.UNKNOWN_PEER)) throw e;
            return requireOwnName(register());
        }
    }

    private Session register() throws TrackerException {
        TrackerProblemException refusal = null;
        for (String secret : identity.joinSecrets().get()) {
            try {
                return signOn.register(identity.name(), identity.ports(), secret);
            } catch (TrackerProblemException e) {
                if (e.isPassing()) throw e;
                refusal = e;
            }
        }
        if (refusal != null && !tracker.info().open()) throw refusal;
        return signOn.register(identity.name(), identity.ports(), null);
    }

    /** An ephemeral invitation adds a suffix to a lasting name, and a running agent cannot change its name. */
    private Session requireOwnName(Session session) throws TrackerException {
        if (session.name().equals(identity.name())) return session;
        tracker.useToken(session.token());
        tracker.signOut();
        String detail = "this machine has joined again as " + session.name() + "; restart the agent to use that name";
        throw new TrackerProblemException(404, ProblemCode.UNKNOWN_PEER, detail, List.of(), 0, null, null);
    }
}
