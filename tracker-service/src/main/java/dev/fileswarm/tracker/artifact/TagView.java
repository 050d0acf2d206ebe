package dev.fileswarm.tracker.artifact;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;

@Schema(name = "Tag", description = "The last move of a tag.")
public record TagView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = TagMove.LATEST)
        String name,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Increases with every move.")
        long counter,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Optional signed fields.")
        Map<String, String> attributes,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) String signature,
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) VersionView version) {
    static TagView of(TagMove move, VersionView version) {
        return new TagView(move.name(), move.counter(), move.attributes(), move.signature(), version);
    }
}
