package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.Releases;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.signing.Credentials;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;

/** What other packages may ask about peers, and have done for them. */
@Service
public class Peers {
    /** How long a peer counts as online after it was heard of. */
    public static final Duration LEASE = Presence.LEASE;

    private static final int AT_A_TIME = 500;

    private final PeerStore peers;
    private final Presence presence;
    private final Renewals renewals;
    private final Credentials credentials;
    private final TableVersion table;
    private final BansVersion bans;
    private final ReadersVersion readers;
    private final Tokens tokens;
    private final WaitingMessages waiting;
    private final Clock clock;

    Peers(
            PeerStore peers,
            Presence presence,
            Renewals renewals,
            Credentials credentials,
            TableVersion table,
            BansVersion bans,
            ReadersVersion readers,
            Tokens tokens,
            ObjectProvider<WaitingMessages> messages,
            Clock clock) {
        this.peers = peers;
        this.presence = presence;
        this.renewals = renewals;
        this.credentials = credentials;
        this.table = table;
        this.bans = bans;
        this.readers = readers;
        this.tokens = tokens;
        this.waiting = messages.getIfAvailable(() -> member -> 0);
        this.clock = clock;
    }

    public Optional<PeerInfo> find(PeerName name) {
        Instant now = clock.instant();
        return peers.find(name).map(peer -> peer.info(now));
    }

    /** Those of the names that are registered, online or not; one question to the store. */
    public Map<PeerName, PeerInfo> findAll(Collection<PeerName> names) {
        if (names.isEmpty()) return Map.of();
        Instant now = clock.instant();
        return peers.findAll(names).stream()
                .map(peer -> peer.info(now))
                .collect(Collectors.toMap(PeerInfo::name, peer -> peer));
    }

    /** The same, as they are or were a moment ago: for what is shown, not for what is decided. */
    public Map<PeerName, PeerInfo> recallAll(Collection<PeerName> names) {
        Instant now = clock.instant();
        return peers.recallAll(names).stream()
                .map(peer -> peer.info(now))
                .collect(Collectors.toMap(PeerInfo::name, peer -> peer));
    }

    /** Those of the names that are online, or were a moment ago. */
    public Map<PeerName, PeerInfo> online(Collection<PeerName> names) {
        return recallAll(names).values().stream()
                .filter(PeerInfo::online)
                .collect(Collectors.toMap(PeerInfo::name, peer -> peer));
    }

    /** Whether the session has not ended; asking keeps a name without a key from lapsing, as any use does. */
    public boolean isSignedIn(CallerSession session) {
        return tokens.isValid(session);
    }

    public boolean hasMemberIn(String group) {
        return peers.existsIn(group);
    }

    /** Counts the registered peers, online or not. */
    public long countRegistered() {
        return peers.count(clock.instant());
    }

    /** Everybody who is online, some at a time. */
    public void forEachOnline(Consumer<List<PeerInfo>> action) {
        String after = null;
        List<PeerInfo> some;
        do {
            Instant now = clock.instant();
            some = peers.list(new PeerFilter(true, null, Sight.EVERYTHING), after, AT_A_TIME, now).stream()
                    .map(peer -> peer.info(now))
                    .toList();
            if (some.isEmpty()) return;
            action.accept(some);
            after = some.getLast().name().lowerCase();
        } while (some.size() == AT_A_TIME);
    }

    /** The name of the caller; {@code not-signed-in} for strangers, {@code not-allowed} for operators. */
    public static PeerName nameOf(Caller caller) {
        return caller.peer().orElseThrow(() -> {
            if (!caller.operator()) return ProblemException.notSignedIn();
            return new ProblemException(
                    ErrorCode.NOT_ALLOWED, "The operator token cannot be used here. Sign in as a peer.");
        });
    }

    /** Fails unless the request has an operator token. */
    public static void requireOperator(Caller caller) {
        if (!caller.signedIn()) throw ProblemException.notSignedIn();
        if (!caller.operator())
            throw new ProblemException(ErrorCode.NOT_ALLOWED, "This operation requires the operator token.");
    }

    /** Fails for an agent of a release that may no longer take part. Old agents show the detail as it is, so it must stand alone. */
    public static void refuseOldAgent(PeerName name, String agentVersion) {
        if (Releases.isTooOld(agentVersion))
            throw new ProblemException(
                    ErrorCode.AGENT_TOO_OLD,
                    "The agent of '%s' is Fileswarm %s, but the tracker needs %s or later. Upgrade Fileswarm on that machine, and restart its agent."
                            .formatted(name, agentVersion, Releases.OLDEST));
    }

    /** Fails if the member last signed in with an old agent. Its session has then outlived an upgrade of the tracker. */
    public void refuseOldAgent(PeerName name) {
        peers.recall(name)
                .filter(peer -> Releases.isTooOld(peer.agentVersion()))
                // The upgraded agent may have signed in at another tracker a moment ago.
                .flatMap(_ -> peers.find(name))
                .ifPresent(peer -> refuseOldAgent(name, peer.agentVersion()));
    }

    /** The caller as a peer; {@code unknown-peer} when the name was given up a moment ago. */
    public PeerInfo member(Caller caller) {
        PeerName name = nameOf(caller);
        return find(name).orElseThrow(() -> givenUp(name));
    }

    /** The caller's membership, as it is or was a moment ago. */
    public Membership recallMembership(Caller caller) {
        return Membership.of(recalled(nameOf(caller)));
    }

    private static ProblemException givenUp(PeerName name) {
        return ProblemException.unknownPeer(
                name.toString(), "The name '" + name + "' was deregistered. Register again.");
    }

    /** The same, as it is or was a moment ago. */
    public PeerInfo recalled(PeerName name) {
        return peers.recall(name).orElseThrow(() -> Presence.unknown(name)).info(clock.instant());
    }

    /** A registered peer; {@code unknown-peer} where there is none. */
    public PeerInfo known(PeerName name) {
        return find(name).orElseThrow(() -> Presence.unknown(name));
    }

    /** The caller as a peer that can be a source; {@code no-key} for a name without a key. */
    public PeerInfo keyHolder(Caller caller) {
        return withKey(member(caller));
    }

    /** The same, as one that is about to announce what it holds. */
    public Announcer announcer(Caller caller) {
        PeerName name = nameOf(caller);
        Announcer announcer = new Announcer(peers.recall(name).orElseThrow(() -> givenUp(name)), clock.instant());
        withKey(announcer.info());
        return announcer;
    }

    private static PeerInfo withKey(PeerInfo peer) {
        if (!peer.hasKey())
            throw new ProblemException(
                    ErrorCode.NO_KEY,
                    "'" + peer.name() + "' was registered without a key."
                            + " Register a name with a key to share files.");
        return peer;
    }

    /**
     * Renews the lease of a peer whose request came from {@code host}, and answers with what is stored.
     */
    public HeartbeatAnswer heartbeat(PeerName name, CallerHost host, CallerSession session) {
        PeerDocument peer = peers.recall(name).orElseThrow(() -> Presence.unknown(name));
        return renewed(peer, host, session, null);
    }

    /**
     * Notes that an announcement is stored, which a later heartbeat then tells, and renews the lease. Never goes back:
     * the highest (epoch, sequence) stays.
     */
    public HeartbeatAnswer announced(
            Announcer peer, CallerHost host, CallerSession session, long epoch, long sequence) {
        return renewed(peer.document(), host, session, new Announced(epoch, sequence));
    }

    /** A token is remembered for a moment after another tracker ended it: it must not bring back who signed out there. */
    private HeartbeatAnswer renewed(PeerDocument peer, CallerHost host, CallerSession session, Announced announced) {
        if (!peer.hasLease(clock.instant()) && !isSignedIn(session)) throw ProblemException.notSignedIn();
        return answer(presence.renewed(peer, host, renewals.renew(peer, host, announced)));
    }

    private HeartbeatAnswer answer(PeerDocument peer) {
        Credentials.Issued fresh = freshCredential(peer);
        PeerInfo info = peer.info(clock.instant());
        return new HeartbeatAnswer(
                clock.instant().plus(Presence.LEASE),
                peer.epoch() == null ? 0 : peer.epoch(),
                peer.sequence() == null ? 0 : peer.sequence(),
                waiting.waitingFor(Membership.of(info)),
                table.current(),
                bans.current(),
                fresh == null ? null : fresh.text(),
                fresh == null ? null : fresh.expiresAt(),
                info.addresses(),
                Objects.requireNonNullElse(peer.agentVersion(), ""),
                readers.current(),
                info.site());
    }

    private Credentials.Issued freshCredential(PeerDocument peer) {
        if (peer.key() == null || !credentials.isDue(peer.credentialUntil())) return null;
        Credentials.Issued fresh = credentials.issue(peer.peerName(), peer.key());
        peers.setCredentialUntil(peer.peerName(), fresh.expiresAt());
        return fresh;
    }
}
