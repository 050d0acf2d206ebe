package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.invitation.Terms;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.Enrollment;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.AccessSettings;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;

/** Makes a machine a member, on the terms of its invitation. */
@NullMarked
@Component
public class Admission {
    private final PeerStore peers;
    private final Invitations invitations;
    private final NameReuse reuse;
    private final Presence presence;
    private final AccessSettings access;
    private final Limits limits;
    private final AuditLog audit;
    private final Clock clock;

    Admission(
            PeerStore peers,
            Invitations invitations,
            NameReuse reuse,
            Presence presence,
            AccessSettings access,
            Limits limits,
            AuditLog audit,
            Clock clock) {
        this.peers = peers;
        this.invitations = invitations;
        this.reuse = reuse;
        this.presence = presence;
        this.access = access;
        this.limits = limits;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the invitation that admits a new member; null if an open tracker was shown no secret. */
    public @Nullable Invitation check(@Nullable String secret, CallerHost host) {
        if (secret == null || secret.isEmpty()) {
            if (access.open()) return null;
            throw new ProblemException(
                    ErrorCode.JOIN_SECRET_REQUIRED,
                    "This machine is not a member, or has been removed. Ask the tracker's operator for a join link."
                            + " For REST clients, the part after its last dot is the 'joinSecret'.");
        }
        Invitation invitation = usable(secret, host);
        Terms.Replaced replaced = invitation.terms().replaces();
        if (replaced == null) return invitation;
        throw new ProblemException(
                ErrorCode.SUCCESSION_REQUIRED,
                "This invitation replaces the key of '" + replaced.name()
                        + "', and admits no new member. Join with --former-key FILE or --lost-key.");
    }

    /** Returns the usable invitation with this secret, and counts a wrong secret against the host. */
    Invitation usable(String secret, CallerHost host) {
        limits.requireRemaining(Rate.WRONG_SECRETS_PER_ADDRESS, host.network());
        Invitation invitation = invitations.withSecret(secret).orElse(null);
        if (invitation == null) {
            limits.take(Rate.WRONG_SECRETS_PER_ADDRESS, host.network());
            throw new ProblemException(
                    ErrorCode.JOIN_SECRET_WRONG, "The join secret is incorrect. Ask the operator for the join link.");
        }
        invitation.requireUsable(clock.instant());
        return invitation;
    }

    /**
     * Stores a new member; empty if the name is taken. The use is counted first, so a crash or a store failure can waste one,
     * but never admits a machine too many.
     *
     * @param key a key that the machine has proved; null for a name without one
     */
    public Optional<PeerDocument> admit(
            PeerName requested, byte @Nullable [] key, @Nullable Invitation invitation, CallerHost host) {
        if (invitation == null) {
            return insert(
                    requested,
                    key,
                    new Enrollment(null, false, null, host.text(), null),
                    List.of(),
                    "without an invitation");
        }
        Terms terms = invitation.terms();
        PeerName name = terms.ephemeral() ? ephemeralName(requested, key) : requested;
        PeerDocument holder = peers.find(name).orElse(null);
        if (holder != null && (!terms.reusableNames() || key == null || Arrays.equals(holder.key(), key)))
            return Optional.empty();

        invitations.use(invitation);
        try {
            if (holder != null) reuse.release(holder, invitation);
        } catch (ProblemException refusal) {
            invitations.refund(invitation);
            throw refusal;
        }
        Enrollment enrollment =
                new Enrollment(invitation.id(), terms.ephemeral(), terms.site(), host.text(), terms.graceSeconds());
        String detail = "invitation " + invitation.id() + (holder == null ? "" : ", replaces a machine of that name");
        Optional<PeerDocument> member = insert(name, key, enrollment, terms.groups(), detail);
        if (member.isEmpty()) invitations.refund(invitation);
        return member;
    }

    private Optional<PeerDocument> insert(
            PeerName name, byte @Nullable [] key, Enrollment enrollment, List<String> groups, String auditDetail) {
        PeerDocument member = PeerDocument.joining(name, key, enrollment, groups, clock.instant());
        try {
            peers.insert(member);
        } catch (DuplicateKeyException e) {
            return Optional.empty();
        }
        audit.recordAs(name.value(), AuditAction.JOIN, name.value(), auditDetail);
        presence.tell(new PeerEvent.Registered(name));
        return Optional.of(member);
    }

    private static PeerName ephemeralName(PeerName requested, byte @Nullable [] key) {
        if (key == null) throw ProblemException.invalid("key", "is required with an ephemeral invitation");
        return EphemeralName.of(requested, key);
    }
}
