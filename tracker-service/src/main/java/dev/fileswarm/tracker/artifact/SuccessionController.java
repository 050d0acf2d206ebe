package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.address.CallerHost;
import dev.fileswarm.tracker.peer.member.KeyChanges;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "artifacts", description = ArtifactController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1")
class SuccessionController {
    private final Successions successions;
    private final SuccessionReviews reviews;
    private final KeyChanges keyChanges;

    SuccessionController(Successions successions, SuccessionReviews reviews, KeyChanges keyChanges) {
        this.successions = successions;
        this.reviews = reviews;
        this.keyChanges = keyChanges;
    }

    record ReviewRequest(@NotNull @Size(max = 128) String joinSecret) {}

    @Operation(
            operationId = "reviewSuccession",
            summary = "List what a new key would take over",
            description =
                    "Needs an invitation that replaces a key, and does not use it up. Its secret also serves as a token"
                            + " for reading that owner's artifacts, rollouts and successions.")
    @SecurityRequirements
    @Fails({
        ErrorCode.JOIN_SECRET_WRONG,
        ErrorCode.INVITATION_EXPIRED,
        ErrorCode.INVITATION_USED_UP,
        ErrorCode.INVITATION_REVOKED,
        ErrorCode.NOT_ALLOWED
    })
    @PostMapping("/succession-reviews")
    SuccessionReviews.Review review(@Valid @RequestBody ReviewRequest request, CallerHost host) {
        return reviews.of(keyChanges.permit(request.joinSecret(), host).member());
    }

    @Operation(
            operationId = "replaceKey",
            summary = "Replace a member's key",
            description =
                    "Bans the former key for good, and lifts a ban of the name. Writers have no rights until the new key"
                            + " signs their list. Can be repeated. docs/internals/artifacts.md specifies the signatures.")
    @SecurityRequirements
    @Fails({
        ErrorCode.JOIN_SECRET_WRONG,
        ErrorCode.INVITATION_EXPIRED,
        ErrorCode.INVITATION_USED_UP,
        ErrorCode.INVITATION_REVOKED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.BAD_SIGNATURE,
        ErrorCode.BANNED,
        ErrorCode.VERSION_CONFLICT
    })
    @PostMapping("/peers/{name}/successions")
    SuccessionView replace(
            @PathVariable PeerName name, @Valid @RequestBody SuccessionRequest request, CallerHost host) {
        return successions.apply(name, request, host);
    }

    @Operation(
            operationId = "listSuccessions",
            summary = "List the changes of a member's key",
            description = "Oldest first, in one page.")
    @Fails(ErrorCode.UNKNOWN_PEER)
    @GetMapping("/peers/{name}/successions")
    Page<SuccessionView> list(@PathVariable PeerName name, Caller caller) {
        return new Page<>(successions.list(name, caller), null);
    }
}
