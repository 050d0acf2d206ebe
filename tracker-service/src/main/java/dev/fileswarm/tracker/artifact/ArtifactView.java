package dev.fileswarm.tracker.artifact;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

@Schema(name = "Artifact", description = "Has either latest or newest.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record ArtifactView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
        String owner,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "model")
        String name,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Whether the owner is online.")
        boolean online,

        @Nullable TagView latest,

        @Schema(description = "The newest version, if the artifact has no tag 'latest'.") @Nullable
        VersionView newest,

        @Schema(description = "True if only its readers can see it; otherwise absent.")
        @JsonProperty("private")
        @Nullable
        Boolean restricted) {}
