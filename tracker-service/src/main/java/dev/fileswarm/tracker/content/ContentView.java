package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.content.ContentId;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

@Schema(name = "Content")
record ContentView(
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

        @Schema(
                description = "Up to 20 file names under which it is offered, oldest offer first.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        List<String> names,

        @Schema(
                description = "Number of offers, including those of offline owners.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        long offers,

        @Schema(
                description = "Number of online peers that hold at least one chunk.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        int holders,

        @Schema(
                description = "Number of online peers that hold all chunks.",
                requiredMode = Schema.RequiredMode.REQUIRED)
        int completeHolders) {
    static ContentView of(ContentId id, List<String> names, long offers, HolderCounts.Count count) {
        return new ContentView(
                id.toString(),
                id.sizeBytes(),
                id.chunkCount(),
                id.layout().maxChunkLength(),
                names,
                offers,
                count.holders(),
                count.complete());
    }
}
