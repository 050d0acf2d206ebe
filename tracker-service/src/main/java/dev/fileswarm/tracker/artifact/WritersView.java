package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

@Schema(name = "Writers", description = "The owner's signature covers every field except ownerKey.")
record WritersView(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
        String owner,

        @Schema(
                requiredMode = Schema.RequiredMode.REQUIRED,
                description = "The owner's Ed25519 key. Compare it with a pinned one.")
        String ownerKey,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "model")
        String name,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "Increases with every change.")
        long counter,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) List<Writer> writers,
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) String signature) {
    static WritersView of(PeerInfo owner, ArtifactId id, WritersDocument list) {
        return new WritersView(
                owner.name().text(), owner.key(), id.name(), list.counter(), list.writers(), list.signature());
    }
}
