package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.base.model.AgentVersion;
import dev.fileswarm.agent.tracker.http.Effect;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerUntrustedException;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Proof;
import dev.fileswarm.protocol.signing.Purpose;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/** Registers a name and signs in, by answering the tracker's challenge with the peer's key. Thread-safe. */
public final class SignOn {
    /** A nonce works once, so an answer that got lost costs a nonce: then the whole is done again. */
    private static final int MAX_CHALLENGES = 3;

    private static final Set<String> ANOTHER_CHALLENGE_HELPS =
            Set.of(ProblemCode.CHALLENGE_USED, ProblemCode.CHALLENGE_EXPIRED, ProblemCode.CHALLENGE_INVALID);

    private final TrackerClient tracker;
    private final Signer signer;
    private final String knownTrackerId;

    /**
     * @param knownTrackerId the cluster that this peer belongs to; null before it is known. A challenge of another one is not
     *     answered: it may have been fetched there to sign in under this peer's name
     */
    public SignOn(TrackerClient tracker, Signer signer, String knownTrackerId) {
        this.tracker = tracker;
        this.signer = signer;
        this.knownTrackerId = knownTrackerId;
    }

    /** Where this peer listens; 0 for not at all. */
    public record ListenPorts(int tcpPort, int udpPort) {
        public static final ListenPorts NONE = new ListenPorts(0, 0);
    }

    @FunctionalInterface
    private interface Answering {
        Session answer(Challenge challenge) throws TrackerException;
    }

    /**
     * Takes the name for this key, or signs in where it is this key's already.
     *
     * @param joinSecret null for an open tracker
     */
    public Session register(PeerName name, ListenPorts ports, String joinSecret) throws TrackerException {
        return answering(
                Purpose.REGISTER,
                name,
                challenge -> tracker.register(new RegisterBody(
                        name.value(),
                        signer.key().toString(),
                        challenge.nonce(),
                        signature(Purpose.REGISTER, name, challenge, ports),
                        ports.tcpPort(),
                        ports.udpPort(),
                        joinSecret,
                        AgentVersion.CURRENT)));
    }

    /** Signs in under a name that was registered with this key. */
    public Session signIn(PeerName name, ListenPorts ports) throws TrackerException {
        return answering(
                Purpose.SIGN_IN,
                name,
                challenge -> tracker.signIn(new SignInBody(
                        name.value(),
                        challenge.nonce(),
                        signature(Purpose.SIGN_IN, name, challenge, ports),
                        ports.tcpPort(),
                        ports.udpPort(),
                        AgentVersion.CURRENT)));
    }

    private Session answering(Purpose purpose, PeerName name, Answering answering) throws TrackerException {
        tracker.checkRelease();
        Optional<Effect> unknown = Optional.empty();
        for (int challenges = 1; ; challenges++) {
            try {
                return answering.answer(requireKnown(tracker.challenge(purpose, name)));
            } catch (TrackerException failure) {
                unknown.ifPresent(failure::markUnknown);
                unknown = failure.unknownEffect();
                if (!(failure instanceof TrackerProblemException e)) throw failure;
                if (challenges >= MAX_CHALLENGES || !ANOTHER_CHALLENGE_HELPS.contains(e.code())) throw e;
            }
        }
    }

    private Challenge requireKnown(Challenge challenge) throws TrackerUntrustedException {
        if (knownTrackerId == null || knownTrackerId.equals(challenge.trackerId())) return challenge;
        throw new TrackerUntrustedException(
                "the tracker's id is " + challenge.trackerId() + ", but this home joined " + knownTrackerId, null);
    }

    private String signature(Purpose purpose, PeerName name, Challenge challenge, ListenPorts ports) {
        Proof proof =
                new Proof(purpose, challenge.trackerId(), name, challenge.nonce(), ports.tcpPort(), ports.udpPort());
        byte[] signature = signer.sign(proof.payload());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
    }
}
