package dev.fileswarm.tracker.peer;

import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.FieldProblem;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.PeerName;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/** Registers names, and lets their owners sign in. A name belongs to the key it was registered with. */
@Component
class Accounts {
    private final PeerStore peers;
    private final Sessions sessions;
    private final Challenges challenges;
    private final Cluster cluster;
    private final Bans bans;
    private final Presence presence;
    private final AccessSettings access;
    private final Limits limits;
    private final Clock clock;

    Accounts(
            PeerStore peers,
            Sessions sessions,
            Challenges challenges,
            Cluster cluster,
            Bans bans,
            Presence presence,
            AccessSettings access,
            Limits limits,
            Clock clock) {
        this.peers = peers;
        this.sessions = sessions;
        this.challenges = challenges;
        this.cluster = cluster;
        this.bans = bans;
        this.presence = presence;
        this.access = access;
        this.limits = limits;
        this.clock = clock;
    }

    /** @param created false where the name was the caller's already */
    record Registered(boolean created, SessionView session) {}

    Registered register(RegisterRequest request, CallerHost host, Caller caller) {
        PeerName name = PeerName.of(request.name());
        count(name, host);
        checkJoinSecret(request.joinSecret());
        try {
            return request.key() == null
                    ? registerKeyless(request, name, host, caller)
                    : registerKey(request, name, host);
        } catch (ProblemException refused) {
            throw refused.code() == ErrorCode.UNKNOWN_PEER ? leaving(name) : refused;
        }
    }

    SessionView signIn(SignInRequest request, CallerHost host) {
        PeerName name = PeerName.of(request.name());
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
        limits.take(Rate.SIGN_INS_PER_NAME, host.network() + " " + name.key());
    }

    private Registered registerKeyless(RegisterRequest request, PeerName name, CallerHost host, Caller caller) {
        refuseWithoutKey(request);
        bans.refuse(name, null);
        Optional<PeerDocument> taken = insert(name, null);
        if (taken.isPresent() && !(caller.is(name) && taken.get().key() == null)) throw taken(name);
        PeerDocument peer = peers.find(name).orElseThrow(() -> Presence.unknown(name));
        return new Registered(taken.isEmpty(), sessions.open(peer, host, 0, 0, request.agentVersion()));
    }

    private Registered registerKey(RegisterRequest request, PeerName name, CallerHost host) {
        byte[] key = key(request.key());
        requireProof(request);
        bans.refuse(name, key);
        prove(Purpose.REGISTER, name, key, request.nonce(), request.signature(), request.tcp(), request.udp());
        Optional<PeerDocument> taken = insert(name, key);
        if (taken.isPresent() && !Arrays.equals(taken.get().key(), key)) throw taken(name);
        PeerDocument peer = peers.find(name).orElseThrow(() -> Presence.unknown(name));
        return new Registered(
                taken.isEmpty(), sessions.open(peer, host, request.tcp(), request.udp(), request.agentVersion()));
    }

    /** Empty when the name was free; else who has it. */
    private Optional<PeerDocument> insert(PeerName name, byte[] key) {
        Instant now = clock.instant();
        try {
            peers.insert(PeerDocument.joining(name, key, null, List.of(), now));
            presence.tell(new PeerEvent.Registered(name));
            return Optional.empty();
        } catch (DuplicateKeyException e) {
            return Optional.of(peers.find(name).orElseThrow(() -> taken(name)));
        }
    }

    private void prove(
            Purpose purpose, PeerName name, byte[] key, String nonce, String signature, int tcpPort, int udpPort) {
        challenges.check(purpose, name, nonce);
        new Proof(purpose, cluster.trackerId(), name, nonce, tcpPort, udpPort).check(key, signature);
        challenges.use(nonce);
    }

    private void checkJoinSecret(String said) {
        if (access.open()) return;
        if (said == null || said.isEmpty())
            throw new ProblemException(
                    ErrorCode.JOIN_SECRET_REQUIRED,
                    "This tracker requires a join secret. Send the part of its join link after the last dot as 'joinSecret'.");
        if (!cluster.isJoinSecret(said))
            throw new ProblemException(
                    ErrorCode.JOIN_SECRET_WRONG, "The join secret is incorrect. Ask the operator for the join link.");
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
            Ed25519.publicKey(key);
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
