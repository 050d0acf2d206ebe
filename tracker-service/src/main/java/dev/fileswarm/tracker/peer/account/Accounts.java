package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import dev.fileswarm.protocol.signing.Proof;
import dev.fileswarm.protocol.signing.Purpose;
import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.member.Admission;
import dev.fileswarm.tracker.peer.member.Bans;
import dev.fileswarm.tracker.peer.member.EphemeralName;
import dev.fileswarm.tracker.peer.signing.Challenges;
import dev.fileswarm.tracker.peer.signing.Cluster;
import dev.fileswarm.tracker.peer.signing.Ed25519;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.FieldProblem;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Registers names, and lets their owners sign in. A name belongs to the key it was registered with. */
@Component
class Accounts {
    private final PeerStore peers;
    private final Sessions sessions;
    private final Challenges challenges;
    private final Cluster cluster;
    private final Bans bans;
    private final Admission admission;
    private final Limits limits;

    Accounts(
            PeerStore peers,
            Sessions sessions,
            Challenges challenges,
            Cluster cluster,
            Bans bans,
            Admission admission,
            Limits limits) {
        this.peers = peers;
        this.sessions = sessions;
        this.challenges = challenges;
        this.cluster = cluster;
        this.bans = bans;
        this.admission = admission;
        this.limits = limits;
    }

    /** @param created false where the name was the caller's already */
    record Registered(boolean created, SessionView session) {}

    Registered register(RegisterRequest request, CallerHost host, Caller caller) {
        PeerName name = new PeerName(request.name());
        Peers.refuseOldAgent(name, request.agentVersion());
        count(name, host);
        try {
            return request.key() == null
                    ? registerKeyless(request, name, host, caller)
                    : registerKey(request, name, host);
        } catch (ProblemException refused) {
            throw refused.code() == ErrorCode.UNKNOWN_PEER ? leaving(name) : refused;
        }
    }

    SessionView signIn(SignInRequest request, CallerHost host) {
        PeerName name = new PeerName(request.name());
        // Before counting, so that old agents do not use up the sign-ins of upgraded ones at the same address.
        Peers.refuseOldAgent(name, request.agentVersion());
        count(name, host);
        PeerDocument peer = peers.find(name).orElseGet(() -> {
            bans.refuse(name, null); // a ban outlives the name
            throw Presence.unknown(name);
        });
        if (peer.key() == null)
            throw new ProblemException(
                    ErrorCode.NO_KEY, "'" + name + "' was registered without a key and cannot sign in. Use its token.");
        prove(Purpose.SIGN_IN, name, peer.key(), request.nonce(), request.signature(), request.tcp(), request.udp());
        return sessions.open(peer, host, request.tcp(), request.udp(), request.agentVersion());
    }

    private void count(PeerName name, CallerHost host) {
        limits.take(Rate.SIGN_INS_PER_ADDRESS, host.network());
        limits.take(Rate.SIGN_INS_PER_NAME, host.network() + " " + name.lowerCase());
    }

    private Registered registerKeyless(RegisterRequest request, PeerName name, CallerHost host, Caller caller) {
        refuseWithoutKey(request);
        bans.refuse(name, null);
        Optional<PeerDocument> own =
                caller.is(name) ? peers.find(name).filter(peer -> peer.key() == null) : Optional.empty();
        PeerDocument peer = own.or(() -> admission.admit(name, null, admission.check(request.joinSecret(), host), host))
                .orElseThrow(() -> taken(name));
        return new Registered(own.isEmpty(), sessions.open(peer, host, 0, 0, request.agentVersion()));
    }

    /** A member's own key needs no invitation and costs no use, so the request can be repeated. */
    private Registered registerKey(RegisterRequest request, PeerName name, CallerHost host) {
        byte[] key = key(request.key());
        requireProof(request);
        bans.refuse(name, key);
        boolean isMember = member(name, key).isPresent();
        Invitation invitation = isMember ? null : admission.check(request.joinSecret(), host);
        prove(Purpose.REGISTER, name, key, request.nonce(), request.signature(), request.tcp(), request.udp());
        Optional<PeerDocument> admitted = isMember ? Optional.empty() : admission.admit(name, key, invitation, host);
        PeerDocument peer = admitted.or(() -> member(name, key)).orElseThrow(() -> taken(name));
        SessionView session = sessions.open(peer, host, request.tcp(), request.udp(), request.agentVersion());
        bans.readmit(peer);
        return new Registered(admitted.isPresent(), session);
    }

    /** The member with this key that has the name, or its ephemeral form. */
    private Optional<PeerDocument> member(PeerName name, byte[] key) {
        return peers.findAll(List.of(name, EphemeralName.of(name, key))).stream()
                .filter(peer -> Arrays.equals(peer.key(), key))
                .findFirst();
    }

    private void prove(
            Purpose purpose, PeerName name, byte[] key, String nonce, String signature, int tcpPort, int udpPort) {
        challenges.check(purpose, name, nonce);
        Proof proof = new Proof(purpose, cluster.trackerId(), name, nonce, tcpPort, udpPort);
        if (!PeerKey.of(key).verifies(proof.payload(), signature))
            throw new ProblemException(
                    ErrorCode.BAD_SIGNATURE,
                    "The signature does not match the key of '" + name
                            + "'. Another machine may have taken over the name. Otherwise check the key, the tracker id and the signed lines.");
        challenges.use(nonce);
    }

    private static void refuseWithoutKey(RegisterRequest request) {
        boolean source = request.tcp() != 0 || request.udp() != 0;
        if (source || request.nonce() != null || request.signature() != null) {
            throw badKey("is required with ports, a nonce or a signature");
        }
    }

    private static void requireProof(RegisterRequest request) {
        List<FieldProblem> missing = Stream.of(
                        request.nonce() == null ? new FieldProblem("nonce", "is required with a key") : null,
                        request.signature() == null ? new FieldProblem("signature", "is required with a key") : null)
                .filter(Objects::nonNull)
                .toList();
        if (!missing.isEmpty())
            throw new ProblemException(ErrorCode.VALIDATION_FAILED, "A key requires a nonce and a signature.", missing);
    }

    private static byte[] key(String text) {
        byte[] key;
        try {
            key = Text.bytes(text);
            PeerKey.of(key).toPublicKey();
        } catch (IllegalArgumentException e) {
            throw badKey("must be a raw 32-byte Ed25519 public key in base64url");
        }
        if (Ed25519.isOfSmallOrder(key))
            throw badKey("must not be a point of small order, for which anyone can sign; generate a new key pair");
        return key;
    }

    private static ProblemException badKey(String message) {
        return new ProblemException(
                ErrorCode.VALIDATION_FAILED, "key " + message + ".", List.of(new FieldProblem("key", message)));
    }

    /** It was there a moment ago, and is there until its deregistration is through. */
    private static ProblemException leaving(PeerName name) {
        return new ProblemException(
                ErrorCode.NAME_TAKEN, "The name '" + name + "' is being deregistered. Try again in a moment.");
    }

    private static ProblemException taken(PeerName name) {
        return new ProblemException(ErrorCode.NAME_TAKEN, "The name '" + name + "' is already taken. Choose another.");
    }
}
