package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.audit.AuditAction;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.member.InvitationRotation.Replacements;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(
        name = "operator",
        description =
                "Invitations, members, bans and the audit log. The operator token is in the tracker's data folder.")
@RestController
@RequestMapping("/api/v1/bans")
class BanController {
    private final Bans bans;
    private final InvitationRotation rotation;
    private final AuditLog audit;

    BanController(Bans bans, InvitationRotation rotation, AuditLog audit) {
        this.bans = bans;
        this.rotation = rotation;
        this.audit = audit;
    }

    @Operation(
            operationId = "listBans",
            summary = "List banned names",
            description = "Available to every signed-in peer. Peers enforce bans themselves, "
                    + "and refuse the credentials of the listed keys.")
    @GetMapping
    Page<BanView> list(
            @Parameter(description = "The `next` cursor of the previous page.") @RequestParam(required = false)
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit) {
        String afterName = Cursor.BANS.key(after);
        return bans.list(afterName, limit).map(BanView::of);
    }

    @Operation(
            operationId = "banPeer",
            summary = "Ban a name and its key",
            description = "Revokes the tokens of every name with that key, and blocks their registration and sign-in. "
                    + "Other peers reject them from their next heartbeat. Offers remain until the name is "
                    + "deregistered. The invitation that the machine joined by is replaced first.")
    @Fails(ErrorCode.NOT_ALLOWED)
    @ApiResponse(responseCode = "200", description = InvitationRotation.REPLACED)
    @ApiResponse(responseCode = "204", description = InvitationRotation.NONE_REPLACED, content = @Content)
    @PutMapping("/{name}")
    ResponseEntity<Replacements> ban(
            @PathVariable PeerName name,
            @Parameter(description = InvitationRotation.KEEP) @RequestParam(defaultValue = "false")
                    boolean keepInvitation,
            Caller caller) {
        Peers.requireOperator(caller);
        Replacements replaced = keepInvitation ? Replacements.NONE : rotation.replaceFor(name);
        bans.ban(name);
        audit.record(AuditAction.BAN, name.value(), null);
        return replaced.toResponse();
    }

    @Operation(
            operationId = "unbanPeer",
            summary = "Lift a ban",
            description = "Also lifts the bans of other names with the same key.")
    @Fails(ErrorCode.NOT_ALLOWED)
    @DeleteMapping("/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void lift(@PathVariable PeerName name, Caller caller) {
        Peers.requireOperator(caller);
        bans.lift(name);
        audit.record(AuditAction.UNBAN, name.value(), null);
    }
}
