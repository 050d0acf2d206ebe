package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.peer.KeyChange;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.signing.Text;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Service;

/** Gives a member a new key, by an invitation for that purpose. The caller checks the signatures. Thread-safe. */
@NullMarked
@Service
public class KeyChanges {
    private final PeerStore peers;
    private final Admission admission;
    private final Invitations invitations;
    private final Bans bans;
    private final Presence presence;
    private final Clock clock;

    KeyChanges(
            PeerStore peers, Admission admission, Invitations invitations, Bans bans, Presence presence, Clock clock) {
        this.peers = peers;
        this.admission = admission;
        this.invitations = invitations;
        this.bans = bans;
        this.presence = presence;
        this.clock = clock;
    }

    /** A usable invitation, and the member that still has the key which it replaces. */
    public static final class Permit {
        private final Invitation invitation;
        private final PeerInfo member;

        private Permit(Invitation invitation, PeerInfo member) {
            this.invitation = invitation;
            this.member = member;
        }

        public PeerInfo member() {
            return member;
        }

        public String invitationId() {
            return invitation.id();
        }
    }

    /** Fails with the reason unless the secret permits a change of keys now. */
    public Permit permit(String secret, CallerHost host) {
        Invitation invitation = admission.usable(secret, host);
        if (invitation.terms().replaces() == null) {
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED,
                    "This invitation replaces no key. Ask the tracker's operator to run: fileswarm admin invite --replace NAME");
        }
        return new Permit(invitation, memberOf(invitation).orElseThrow(() -> outdated(invitation)));
    }

    /** Whether the secret permits a change of this member's key now. */
    public boolean permits(String secret, String name) {
        return JoinSecret.isOfInvitation(secret)
                && invitations
                        .withSecret(secret)
                        .filter(invitation -> invitation.state(clock.instant()) == Invitation.State.USABLE)
                        .flatMap(this::memberOf)
                        .filter(member -> member.name().value().equalsIgnoreCase(name))
                        .isPresent();
    }

    /** Whether a key, in base64url, has been banned or replaced. */
    public boolean isBanned(String key) {
        return bans.covers(Text.bytes(key));
    }

    /** Fails unless the key can become a member's new key. */
    public void requireUnused(String newKey) {
        byte[] raw = Text.bytes(newKey);
        if (!Text.of(raw).equals(newKey)) throw ProblemException.invalid("newKey", "must be in canonical base64url");
        if (bans.covers(raw))
            throw new ProblemException(ErrorCode.BANNED, "The new key has been banned or replaced. Generate another.");
        if (!peers.withKey(raw).isEmpty())
            throw ProblemException.invalid("newKey", "must not be a member's key; generate another");
    }

    /**
     * Swaps the key in one conditional write. Tokens belong to the name, so the former key is shut out first. A crash in
     * between leaves the name locked and the invitation usable.
     */
    public void commit(Permit permit, String newKey, String succession) {
        PeerInfo member = permit.member;
        bans.retire(member.name(), Text.bytes(member.key()));
        presence.tell(new PeerEvent.KeyRetired(Membership.of(member)));
        if (!peers.changeKey(member, Text.bytes(newKey), new KeyChange(member.key(), succession)))
            throw outdated(permit.invitation);
    }

    /** Shows the invitation of a committed change as used. Repeating it changes nothing. */
    public void markUsed(String invitationId) {
        invitations.markUsed(invitationId);
    }

    /** A key never returns, so this condition alone limits an invitation to one use. */
    private Optional<PeerInfo> memberOf(Invitation invitation) {
        return Optional.ofNullable(invitation.terms().replaces())
                .flatMap(replaced -> peers.find(new PeerName(replaced.name()))
                        .map(peer -> peer.info(clock.instant()))
                        .filter(member -> replaced.key().equals(member.key())));
    }

    private static ProblemException outdated(Invitation invitation) {
        return new ProblemException(
                ErrorCode.INVITATION_USED_UP,
                "Invitation " + invitation.id()
                        + " is for a key that has been replaced or removed since. Ask the tracker's operator for a new one.");
    }
}
