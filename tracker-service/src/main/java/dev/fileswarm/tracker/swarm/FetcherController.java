package dev.fileswarm.tracker.swarm;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.peer.Connectivity;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "swarm")
@RestController
@RequestMapping("/api/v1/contents/{content}/fetchers")
class FetcherController {
    private static final String DEFAULT_LIMIT = "20";

    private final Fetchers fetchers;
    private final Peers peers;
    private final Blocks blocks;
    private final Connectivity connectivity;

    FetcherController(Fetchers fetchers, Peers peers, Blocks blocks, Connectivity connectivity) {
        this.fetchers = fetchers;
        this.peers = peers;
        this.blocks = blocks;
        this.connectivity = connectivity;
    }

    @Schema(name = "Fetchers")
    record FetchersView(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            List<FetcherView> fetchers) {}

    @Schema(name = "Fetcher")
    record FetcherView(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
            String name,

            @Schema(
                    description = "The raw Ed25519 public key, in base64url.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String key,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            List<PeerAddress> addresses) {
        static FetcherView of(PeerInfo peer, Connectivity.View view) {
            return new FetcherView(peer.name().value(), peer.key(), view.addressesOf(peer));
        }
    }

    @Operation(
            operationId = "joinFetchers",
            summary = "Join the downloaders of a content",
            description = "Returns other peers that are downloading the content, so that they can connect before"
                    + " they hold any chunks. This tracker lists the caller for 30 seconds; repeat the request"
                    + " to stay listed. If there are more than `limit`, returns a random sample. Requires a"
                    + " key (`no-key`).")
    @Fails({ErrorCode.NO_KEY, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @PostMapping
    FetchersView join(
            @Parameter(example = AnnouncementController.EXAMPLE_CONTENT) @PathVariable ContentId content,
            @RequestParam(defaultValue = DEFAULT_LIMIT) @Min(1) @Max(50) int limit,
            Caller caller) {
        PeerInfo self = peers.announcer(caller).info();
        List<PeerInfo> others = fetchers.join(content, self.name(), limit, blocks.sightOf(caller));
        Connectivity.View view = connectivity.seenBy(caller);
        return new FetchersView(
                others.stream().map(other -> FetcherView.of(other, view)).toList());
    }
}
