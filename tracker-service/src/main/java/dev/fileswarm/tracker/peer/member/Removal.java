package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.Tokens;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/**
 * Deregisters a name with everything that belongs to it. The order makes a crash harmless at every step: the name is
 * marked, its tokens go, everybody else drops what they keep of it, and last goes the name itself. The sweeper takes up
 * what was left half done.
 */
@Component
public class Removal {
    private final PeerStore peers;
    private final Tokens tokens;
    private final Presence presence;
    private final Bans bans;
    private final Clock clock;

    Removal(PeerStore peers, Tokens tokens, Presence presence, Bans bans, Clock clock) {
        this.peers = peers;
        this.tokens = tokens;
        this.presence = presence;
        this.bans = bans;
        this.clock = clock;
    }

    /**
     * For whoever gave the name up with a token that ended with it, and asks again: nothing is left to do, or what was
     * left half done is done. False where the name stands, so that the token ended in another way.
     */
    public boolean repeat(PeerName name) {
        Optional<PeerDocument> left = peers.find(name);
        if (left.isPresent() && left.get().leavingSince() == null) return false;
        left.ifPresent(this::remove);
        return true;
    }

    /** False when there is no such name. */
    public boolean remove(PeerName name) {
        return peers.find(name).filter(this::remove).isPresent();
    }

    /** Like {@link #remove(PeerName)}, for a member that has not asked for it. Other agents then refuse its credential. */
    public boolean expel(PeerName name) {
        return peers.find(name).filter(this::expel).isPresent();
    }

    /** Marks the member first, because it could otherwise register again, which ends a revocation. */
    private boolean expel(PeerDocument peer) {
        if (!peers.markLeaving(peer, clock.instant())) return false;
        bans.revoke(peer);
        remove(peer);
        return true;
    }

    /** False when it is gone already; whoever may have taken the name since is left alone. */
    boolean remove(PeerDocument peer) {
        return end(peer, peers::remove);
    }

    /** Returns false, and changes nothing, if the member has a lease. */
    boolean removeIfOffline(PeerDocument peer) {
        if (!peers.markLeavingIfOffline(peer, clock.instant())) return false;
        expel(peer);
        return true;
    }

    /** Removes everything of an ephemeral member but its record, by which it can return or be banned. */
    public void vanish(PeerDocument peer) {
        end(peer, ended -> peers.restartMembership(ended, clock.instant()));
    }

    private boolean end(PeerDocument peer, Consumer<PeerDocument> lastStep) {
        if (!peers.markLeaving(peer, clock.instant())) return false;
        PeerName name = peer.peerName();
        List<String> sessions = tokens.idsOf(name);
        // Still there after they were read: nobody else has the name yet, and none of them is the next owner's.
        if (!peers.markLeaving(peer, clock.instant())) return true;
        tokens.endAll(name, sessions);
        presence.tell(new PeerEvent.SignedOut(name, null));
        presence.tellOffline(name);
        presence.tell(new PeerEvent.Deregistered(new Membership(name, peer.registeredAt())));
        lastStep.accept(peer);
        return true;
    }
}
