package dev.fileswarm.tracker.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.address.PeerAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;

@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "Offer")
public record OfferView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = Examples.FILE)
        String name,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
        String owner,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = Examples.CONTENT)
        String content,

        @Schema(description = "Size in bytes.", requiredMode = Schema.RequiredMode.REQUIRED, example = "9")
        long size,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "1")
        int chunks,

        @Schema(
                description = "Size of the largest chunk in bytes.",
                requiredMode = Schema.RequiredMode.REQUIRED,
                example = "9")
        long chunkSize,

        @Schema(description = "The file's SHA-1 as reported by the owner. It is not verified.")
        String sha1,

        @Schema(description = "Whether the owner is online.", requiredMode = Schema.RequiredMode.REQUIRED)
        boolean online,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) Instant offeredAt,

        @Schema(description = "The owner's addresses; omitted unless you are signed in.")
        List<PeerAddress> addresses,

        @Schema(
                description =
                        "True if the owner registered without a key, as with curl, so that no agent serves this offer; otherwise absent.")
        Boolean agentless) {
    static OfferView of(OfferDocument offer, PeerInfo owner, boolean withAddresses) {
        ContentId content = offer.contentId();
        return new OfferView(
                offer.name(),
                owner.name().value(),
                offer.content(),
                content.sizeBytes(),
                content.chunkCount(),
                content.layout().maxChunkLength(),
                offer.sha1(),
                owner.online(),
                offer.offeredAt(),
                withAddresses ? owner.addresses() : null,
                owner.hasKey() ? null : true);
    }
}
