package dev.fileswarm.tracker.peer.introduction;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerView;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "introductions", description = "Keys and addresses for a direct private link between two peers.")
@RestController
@RequestMapping("/api/v1/introductions")
class IntroductionController {
    private final Introductions introductions;

    IntroductionController(Introductions introductions) {
        this.introductions = introductions;
    }

    record IntroductionRequest(
            @NotNull @Schema(description = "The peer to connect to.", example = "ann")
            String to) {}

    @Schema(name = "Introduction")
    record IntroductionView(
            @Schema(
                    description = "The other peer, with its key and addresses.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            PeerView peer,

            @Schema(
                    description = "Binds the other peer's name to its key, signed by the cluster. Payload and signature"
                            + " in base64url, separated by a dot.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String credential,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Instant credentialExpiresAt) {}

    @Operation(
            operationId = "introduce",
            summary = "Request an introduction to an online peer",
            description =
                    "Returns what is needed to open a private link. Both peers need a key (no-key). The other peer "
                            + "receives the caller's details in an `introduction` event.")
    @Fails({
        ErrorCode.NAME_INVALID,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.YOURSELF,
        ErrorCode.NO_KEY,
        ErrorCode.BLOCKED,
        ErrorCode.PEER_OFFLINE,
        ErrorCode.NOT_ALLOWED
    })
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    IntroductionView introduce(@Valid @RequestBody IntroductionRequest request, Caller caller) {
        return introductions.introduce(caller, new PeerName(request.to()));
    }
}
