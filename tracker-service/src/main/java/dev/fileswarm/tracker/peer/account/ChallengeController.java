package dev.fileswarm.tracker.peer.account;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Purpose;
import dev.fileswarm.tracker.peer.signing.Challenges;
import dev.fileswarm.tracker.peer.signing.Cluster;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "sessions")
@RestController
@RequestMapping("/api/v1/challenges")
class ChallengeController {
    private final Challenges challenges;
    private final Cluster cluster;

    ChallengeController(Challenges challenges, Cluster cluster) {
        this.challenges = challenges;
        this.cluster = cluster;
    }

    record ChallengeRequest(
            @NotNull Purpose purpose,
            @NotNull @Schema(example = "ann") String name) {}

    @Schema(name = "Challenge")
    record ChallengeView(
            @Schema(description = "A single-use value to sign.", requiredMode = Schema.RequiredMode.REQUIRED)
            String nonce,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            String trackerId,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Instant expiresAt,

            @ArraySchema(arraySchema = @Schema(description = TrackerController.ABOUT_FEATURES))
            List<String> features) {}

    @Operation(
            operationId = "createChallenge",
            summary = "Get a nonce to sign",
            description =
                    "Registering with a key and signing in both require a signed nonce. It is valid once, for one "
                            + "minute, at any tracker of the cluster.")
    @SecurityRequirements
    @Fails(ErrorCode.NAME_INVALID)
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    ChallengeView challenge(@Valid @RequestBody ChallengeRequest request) {
        Challenges.Challenge challenge = challenges.issue(request.purpose(), new PeerName(request.name()));
        // An old agent reports its version only if `features` has "agent-version". Otherwise it would pass for a REST
        // client.
        return new ChallengeView(
                challenge.nonce(), cluster.trackerId(), challenge.expiresAt(), TrackerController.FEATURES);
    }
}
