package dev.fileswarm.tracker.peer;

import dev.fileswarm.protocol.name.PeerName;
import java.util.List;

/** What happened to a peer; published inside the process, in the thread that caused it. */
public sealed interface PeerEvent {
    PeerName name();

    record Registered(PeerName name) implements PeerEvent {}

    record CameOnline(PeerName name) implements PeerEvent {}

    record WentOffline(PeerName name) implements PeerEvent {}

    record AddressesChanged(PeerName name) implements PeerEvent {}

    /** The operator has added the peer to a group, or removed it from one. */
    record GroupsChanged(PeerName name) implements PeerEvent {}

    record Banned(PeerName name) implements PeerEvent {}

    /** A block was made or lifted: what {@code reader} sees of the peer has changed. */
    record SightChanged(PeerName name, PeerName reader) implements PeerEvent {}

    /** The peer is told that {@code from} was given its address, to open a private link. */
    record Introduced(PeerName name, PeerName from) implements PeerEvent {}

    /** The peer may be unable to connect to {@code dialers}, which are asked to connect to it. */
    record DialBack(PeerName name, List<PeerName> dialers) implements PeerEvent {}

    /**
     * Tokens of the peer are good no more.
     *
     * @param session the one that ended; null for all of them
     */
    record SignedOut(PeerName name, CallerSession session) implements PeerEvent {}

    /**
     * Published before the peer's own document goes: a listener that fails keeps the name registered, and the removal
     * is done again later. Listeners remove whatever they keep of the membership, and may be told more than once: also when
     * somebody else has the name already.
     */
    record Deregistered(Membership member) implements MachineGone {}

    /** The member's key is about to be replaced, and its sessions have ended. The membership goes on. */
    record KeyRetired(Membership member) implements MachineGone {}

    /** The machine behind a name will not return. Listeners drop what it has said about itself, and may be told again. */
    sealed interface MachineGone extends PeerEvent {
        Membership member();

        @Override
        default PeerName name() {
            return member().name();
        }
    }
}
