package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;

/** Decides whether a machine with a reusable invitation may take over a name, as after a reinstallation. */
@NullMarked
@Component
class NameReuse {
    private final List<NameRole> roles;
    private final OutageGrace grace;
    private final Removal removal;
    private final Invitations invitations;
    private final Clock clock;

    NameReuse(List<NameRole> roles, OutageGrace grace, Removal removal, Invitations invitations, Clock clock) {
        this.roles = roles;
        this.grace = grace;
        this.removal = removal;
        this.invitations = invitations;
        this.clock = clock;
    }

    /** Removes the name's holder, or fails with the reason why it stays. */
    void release(PeerDocument holder, Invitation invitation) {
        Instant now = clock.instant();
        PeerInfo member = holder.info(now);
        for (NameRole role : roles) {
            if (role.isHeldBy(member))
                throw refusal(holder, role.description() + ". Restore its key (join with --key FILE)");
        }
        if (Optional.ofNullable(holder.enrollment().invitation())
                .flatMap(invitations::find)
                .filter(invitation::isOfSeries)
                .isEmpty()) {
            throw refusal(holder, "joined by another invitation. Ask the tracker's operator to remove it");
        }

        if (grace.excuses(holder.lastSeenAt(), now) || !removal.removeIfOffline(holder)) {
            throw refusal(
                    holder,
                    "may still be online. Try again " + Presence.LEASE.toSeconds() + " seconds after it has stopped");
        }
    }

    private static ProblemException refusal(PeerDocument holder, String reasonAndAdvice) {
        return new ProblemException(
                ErrorCode.NAME_NOT_REUSABLE,
                "The name '" + holder.name() + "' belongs to a machine that " + reasonAndAdvice
                        + ", or choose another name.");
    }
}
