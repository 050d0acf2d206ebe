package dev.fileswarm.tracker.peer.member;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.invitation.IssuedInvitation;
import dev.fileswarm.tracker.invitation.JoinLinks;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.address.AccessSettings;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Replaces the invitations whose links a machine may hold, because a link would admit it again under a new key. Callers do this before
 * they ban or remove the machine, so that it cannot join in between.
 *
 * <p>A machine may have been given the successor of the invitation that it joined by, so a usable successor is replaced too. That is
 * skipped for a machine that is banned already, which keeps a repeated ban and a later removal from spoiling the new link.
 */
@NullMarked
@Component
public record InvitationRotation(
        PeerStore peers,
        Bans bans,
        Invitations invitations,
        StandingInvitation standing,
        JoinLinks links,
        AccessSettings access,
        Clock clock) {
    public static final String KEEP =
            "Leave the machine's invitation usable, so that its link admits the machine again.";
    public static final String REPLACED = "Done. The machine's invitation was usable, and has been replaced.";
    public static final String NONE_REPLACED = "Done. No invitation was replaced.";

    public record Replacements(
            @Schema(requiredMode = REQUIRED) List<IssuedInvitation> replacements) {
        public static final Replacements NONE = new Replacements(List.of());

        public ResponseEntity<Replacements> toResponse() {
            return replacements.isEmpty() ? ResponseEntity.noContent().build() : ResponseEntity.ok(this);
        }
    }

    /** Covers all names of the member's key, since they are one machine. */
    public Replacements replaceFor(PeerName name) {
        List<PeerDocument> members = peers.find(name)
                .map(member -> member.key() == null ? List.of(member) : peers.withKey(member.key()))
                .orElse(List.of());
        List<Invitation> known =
                members.stream().flatMap(this::knownTo).distinct().toList();
        return new Replacements(
                known.stream().flatMap(one -> replace(one).stream()).toList());
    }

    private Stream<Invitation> knownTo(PeerDocument member) {
        String id = member.enrollment().invitation();
        if (id == null && access.open()) return Stream.empty();
        // A member of a closed tracker that has no invitation may have joined before the tracker recorded them.
        Invitation own = id == null
                ? invitations.standing().getFirst()
                : invitations.find(id).orElse(null);
        if (own == null) return Stream.empty();
        boolean isBanned = bans.names().contains(member.peerName().lowerCase());
        Predicate<Invitation> isKnown = one -> one.state(clock.instant()) == Invitation.State.USABLE
                && (isBanned ? one.id().equals(own.id()) : one.isOfSeries(own));
        return invitations.list(isKnown, null, 1).items().stream();
    }

    private Optional<IssuedInvitation> replace(Invitation former) {
        String secret = former.standing() ? standing.replace() : JoinSecret.forInvitation(new SecureRandom());
        return (former.standing() ? invitations.withSecret(secret) : invitations.replace(former, secret))
                .map(successor -> links.issue(successor, secret));
    }
}
