package dev.fileswarm.tracker.swarm;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.content.OfferLookup;
import dev.fileswarm.tracker.peer.Connectivity;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.ChunkMap;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "swarm")
@RestController
@RequestMapping("/api/v1/contents/{content}/holders")
class HolderController {
    private static final String DEFAULT_LIMIT = "50";

    private final Holders holders;
    private final Blocks blocks;
    private final Connectivity connectivity;
    private final DialBacks dialBacks;
    private final Peers peers;
    private final OfferLookup offers;

    HolderController(
            Holders holders,
            Blocks blocks,
            Connectivity connectivity,
            DialBacks dialBacks,
            Peers peers,
            OfferLookup offers) {
        this.offers = offers;
        this.peers = peers;
        this.holders = holders;
        this.blocks = blocks;
        this.connectivity = connectivity;
        this.dialBacks = dialBacks;
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "Holders")
    record HoldersView(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            String content,

            @Schema(description = "Number of chunks in the content.", requiredMode = Schema.RequiredMode.REQUIRED)
            int chunks,

            @Schema(description = "Sorted by name.", requiredMode = Schema.RequiredMode.REQUIRED)
            List<HolderView> holders,

            @Schema(
                    description = "Whether every requested chunk has an online holder.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            boolean available,

            @Schema(description = "Your site, if you have one. `joinNeighbors` lists the holders in it.")
            String site,

            @Schema(
                    description =
                            "True if no holder is listed and the content's offers are all `agentless`; otherwise absent.")
            Boolean agentless) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "Holder")
    record HolderView(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
            String name,

            @Schema(
                    description = "The raw Ed25519 public key, in base64url.",
                    requiredMode = Schema.RequiredMode.REQUIRED)
            String key,

            @Schema(description = "Omitted unless you are signed in.")
            List<PeerAddress> addresses,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            boolean complete,

            @Schema(description = "Number of chunks held.", requiredMode = Schema.RequiredMode.REQUIRED)
            int held,

            @Schema(
                    description = "Bitmap of the chunks held, in base64url. Chunk i is bit 7 - i % 8 of byte i / 8."
                            + " Omitted unless you are signed in.")
            String map) {
        static HolderView of(Holders.Holder holder, Connectivity.View view, boolean withDetails) {
            return new HolderView(
                    holder.peer().name().value(),
                    holder.peer().key(),
                    withDetails ? view.addressesOf(holder.peer()) : null,
                    holder.holding().complete(),
                    holder.holding().held(),
                    withDetails ? holder.chunks().text() : null);
        }
    }

    @Operation(
            operationId = "listHolders",
            summary = "List the online holders of a content",
            description = "If there are more than `limit`, returns a random sample that favors peers with more of"
                    + " the requested chunks. Fails with `content-not-found` if no peer offers or holds the"
                    + " content, and with `no-such-chunk` if a chunk number is out of range.")
    @Fails({ErrorCode.CONTENT_NOT_FOUND, ErrorCode.NO_SUCH_CHUNK})
    @GetMapping
    HoldersView list(
            @Parameter(example = AnnouncementController.EXAMPLE_CONTENT) @PathVariable ContentId content,
            @Parameter(description = "Chunk numbers, such as 0,2,3 (default: all).") @RequestParam(required = false)
                    List<@NotNull Integer> chunks,
            @RequestParam(defaultValue = DEFAULT_LIMIT) @Min(1) @Max(1_000) int limit,
            Caller caller) {
        Holders.Found found = holders.find(content, asked(content, chunks), limit, blocks.sightOf(caller));
        caller.peer().ifPresent(name -> dialBacks.listed(name, content, found.holders(), limit));
        Connectivity.View view = connectivity.seenBy(caller);
        List<HolderView> shown = found.holders().stream()
                .map(holder -> HolderView.of(holder, view, caller.signedIn()))
                .toList();
        Boolean agentless = shown.isEmpty() && offers.isAgentless(content) ? true : null;
        return new HoldersView(
                content.toString(), content.chunkCount(), shown, found.available(), siteOf(caller), agentless);
    }

    private String siteOf(Caller caller) {
        return caller.peer()
                .map(name -> peers.recallAll(List.of(name)).get(name))
                .map(PeerInfo::site)
                .orElse(null);
    }

    private static ChunkMap asked(ContentId content, List<Integer> chunks) {
        if (chunks == null || chunks.isEmpty()) return ChunkMap.complete(content.chunkCount());
        byte[] asked = ChunkMap.empty(content.chunkCount()).bytes();
        for (int chunk : chunks) asked[content.layout().chunk(chunk).value() >> 3] |= (byte) (0x80 >> (chunk & 7));
        return ChunkMap.of(content.chunkCount(), asked);
    }
}
