package dev.fileswarm.tracker.peer.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.Releases;
import dev.fileswarm.tracker.gateway.Gateway;
import dev.fileswarm.tracker.peer.Presence;
import dev.fileswarm.tracker.peer.address.AccessSettings;
import dev.fileswarm.tracker.peer.signing.Cluster;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.info.BuildProperties;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "tracker", description = "The tracker's identity, version and access mode.")
@RestController
@RequestMapping("/api/v1/tracker")
class TrackerController {
    static final String ABOUT_FEATURES =
            "Names of parts of the API. Every tracker has all of them, and the list is constant.";

    static final List<String> FEATURES = List.of(
            "writer-keys",
            "agent-version",
            "members",
            "tag-moves",
            "removed-versions",
            "rollout-batches",
            "highest-version",
            "highest-counter",
            "readers",
            "confirm-readers",
            "dial-back",
            "sites",
            "steps",
            "archives",
            "attachable",
            "report-flags",
            "health",
            "soak",
            "successions",
            "listings",
            "extension",
            "listing-copies");

    private final Cluster cluster;
    private final AccessSettings access;
    private final Gateway gateway;
    private final Clock clock;
    private final String version;

    TrackerController(
            Cluster cluster,
            AccessSettings access,
            Gateway gateway,
            Clock clock,
            ObjectProvider<BuildProperties> build) {
        this.cluster = cluster;
        this.access = access;
        this.gateway = gateway;
        this.clock = clock;
        BuildProperties properties = build.getIfAvailable();
        this.version = properties == null ? "development" : properties.getVersion();
    }

    @Schema(name = "Tracker")
    record TrackerView(
            @Schema(
                    description = "The cluster's id, shared by all trackers that use the same store.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String trackerId,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            String version,

            @Schema(
                    description = "The oldest agent version that the tracker admits.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String minVersion,

            @Schema(
                    description = "Whether anyone can read and register without the join secret.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            boolean open,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Instant serverTime,

            @Schema(
                    description = "How long a peer stays online after a heartbeat.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            long leaseSeconds,

            @Schema(
                    description = "The raw Ed25519 public key that signs credentials, in base64url.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String clusterKey,

            @ArraySchema(arraySchema = @Schema(description = ABOUT_FEATURES))
            List<String> features,

            @Schema(
                    description =
                            "The base URL of a gateway, which serves files over HTTP as /openapi/gateway.yaml describes."
                                    + " Absent unless the operator has named one.",
                    example = "http://files.example:7380")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            String gatewayUrl) {}

    @Operation(
            operationId = "getTracker",
            summary = "Get information about the tracker",
            description = "Never requires a token.")
    @SecurityRequirements
    @GetMapping
    TrackerView tracker() {
        return new TrackerView(
                cluster.trackerId(),
                version,
                Releases.OLDEST,
                access.open(),
                clock.instant(),
                Presence.LEASE.toSeconds(),
                cluster.publicKey(),
                FEATURES,
                gateway.url().orElse(null));
    }
}
