package dev.fileswarm.tracker.admin;

import dev.fileswarm.protocol.signing.JoinSecret;
import dev.fileswarm.tracker.invitation.Invitation;
import dev.fileswarm.tracker.invitation.InvitationView;
import dev.fileswarm.tracker.invitation.Invitations;
import dev.fileswarm.tracker.invitation.IssuedInvitation;
import dev.fileswarm.tracker.invitation.JoinLinks;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.signing.StandingInvitation;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Creates, lists and revokes invitations. */
@Tag(name = "operator")
@RestController
@RequestMapping("/api/v1")
class InvitationController {
    private static final String STANDING = "standing";

    private final Invitations invitations;
    private final StandingInvitation standing;
    private final JoinLinks links;
    private final Clock clock;
    private final Peers peers;

    InvitationController(
            Invitations invitations, StandingInvitation standing, JoinLinks links, Clock clock, Peers peers) {
        this.invitations = invitations;
        this.standing = standing;
        this.links = links;
        this.clock = clock;
        this.peers = peers;
    }

    @Operation(operationId = "createInvitation", summary = "Create an invitation")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.NAME_INVALID, ErrorCode.UNKNOWN_PEER})
    @PostMapping("/invitations")
    @ResponseStatus(HttpStatus.CREATED)
    IssuedInvitation create(@Valid @RequestBody InvitationRequest request, Caller caller) {
        Peers.requireOperator(caller);
        String secret = JoinSecret.forInvitation(new SecureRandom());
        return links.issue(invitations.create(secret, request.terms(clock.instant(), peers)), secret);
    }

    @Operation(
            operationId = "replaceStandingInvitation",
            summary = "Replace the tracker's own join link",
            description = "Revokes the standing invitation and creates another. Members stay.")
    @Fails(ErrorCode.NOT_ALLOWED)
    @PostMapping("/standing-invitation")
    @ResponseStatus(HttpStatus.CREATED)
    IssuedInvitation replaceStanding(Caller caller) {
        Peers.requireOperator(caller);
        String secret = standing.replace();
        return links.issue(invitations.withSecret(secret).orElseThrow(), secret);
    }

    @Operation(operationId = "listInvitations", summary = "List invitations", description = "Sorted by id.")
    @Fails(ErrorCode.NOT_ALLOWED)
    @GetMapping("/invitations")
    Page<InvitationView> list(
            @RequestParam(required = false) @Nullable Boolean usable,
            @Parameter(description = "The `next` cursor of the previous page.")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        Peers.requireOperator(caller);
        Instant now = clock.instant();
        return invitations
                .list(one -> usable == null || usable == (one.state(now) == Invitation.State.USABLE), after, limit)
                .map(one -> InvitationView.of(one, now));
    }

    @Operation(
            operationId = "revokeInvitation",
            summary = "Revoke an invitation",
            description = "The members that joined by it stay. Can be repeated.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.INVITATION_NOT_FOUND, ErrorCode.VALIDATION_FAILED})
    @DeleteMapping("/invitations/{id}")
    InvitationView revoke(
            @Parameter(description = "An id, or `standing`.", example = STANDING)
                    @PathVariable
                    @Pattern(regexp = "[0-9a-f]{12}|standing", message = "must be 12 hexadecimal digits, or 'standing'")
                    String id,
            Caller caller) {
        Peers.requireOperator(caller);
        Invitation invitation = id.equals(STANDING) ? standing.current() : invitations.get(id);
        if (id.equals(STANDING) || (invitation.standing() && invitation.revokedAt() == null)) standing.revoke();
        else invitations.revoke(id);
        return InvitationView.of(invitations.get(invitation.id()), clock.instant());
    }
}
