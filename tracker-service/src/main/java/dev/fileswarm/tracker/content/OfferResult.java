package dev.fileswarm.tracker.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

@JsonInclude(JsonInclude.Include.NON_NULL)
record OfferResult(
        @Schema(description = "One result per offer, in request order.", requiredMode = Schema.RequiredMode.REQUIRED)
        List<Entry> results,

        @Schema(description = "Present if no agent serves these offers. The wording may change.")
        String warning) {
    static final String NO_AGENT = "No agent is behind this name, so its offers are listed but not served."
            + " To share a file's data, run: fileswarm offer FILE";

    @Schema(name = "OfferResultEntry")
    record Entry(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            String content,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            String name,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Status status) {}

    enum Status {
        @JsonProperty("offered")
        OFFERED,
        /** The very same was offered before; nothing changed. */
        @JsonProperty("already-offered")
        ALREADY_OFFERED
    }
}
