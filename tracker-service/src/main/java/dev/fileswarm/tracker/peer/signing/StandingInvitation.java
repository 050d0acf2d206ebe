package dev.fileswarm.tracker.peer.signing;

import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.invitation.Invitations;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Service;

/**
 * The invitation in the tracker's own join link, which has no limits. Its secret stays in the cluster's document, where
 * the banner reads it. Thread-safe.
 */
@NullMarked
@Service
public class StandingInvitation {
    private final Cluster cluster;
    private final Invitations invitations;
    private final AuditLog audit;
    private final Clock clock;

    StandingInvitation(Cluster cluster, Invitations invitations, AuditLog audit, Clock clock) {
        this.cluster = cluster;
        this.invitations = invitations;
        this.audit = audit;
        this.clock = clock;
        if (invitations.standing().isEmpty()) invitations.createStanding(cluster.joinSecret(), cluster.createdAt());
    }

    /** The newest standing invitation, which may be revoked. */
    public Invitation current() {
        return invitations.standing().getLast();
    }

    /** Empty if it has been revoked and not replaced. */
    public Optional<String> secret() {
        String secret = cluster.joinSecret();
        return invitations
                .withSecret(secret)
                .filter(invitation -> invitation.revokedAt() == null)
                .map(_ -> secret);
    }

    /** Revokes the invitation, and returns the secret of its successor. */
    public String replace() {
        revoke();
        String secret = cluster.replaceJoinSecret();
        audit.record(
                AuditAction.INVITE,
                invitations.createStanding(secret, clock.instant()).id(),
                "standing");
        return secret;
    }

    public void revoke() {
        invitations.standing().stream()
                .filter(invitation -> invitation.revokedAt() == null)
                .forEach(invitation -> invitations.revoke(invitation.id()));
    }
}
