package dev.fileswarm.tracker.artifact;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.PeerInfo;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An entry of a list of writers. */
@Schema(name = "Writer", description = "A removed writer has lastNumber and lastCounter.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record Writer(
        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, example = "ci")
        String name,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED, description = "The writer's Ed25519 key.")
        String key,

        @Schema(description = LAST_NUMBER) @Nullable Long lastNumber,
        @Schema(description = LAST_COUNTER) @Nullable Long lastCounter,
        @Schema(description = FIRST_NUMBER) @Nullable Long firstNumber) {
    static final String FIRST_NUMBER =
            "The oldest version of a sync whose former files the writer may fetch from its members; absent for all.";
    static final String LAST_NUMBER = "The last version number that a removed writer may have signed.";
    static final String LAST_COUNTER = "The last tag counter that a removed writer may have signed.";

    /** The key counts too, so that whoever takes a writer's name next inherits nothing. */
    boolean admits(PeerInfo peer) {
        return name.equalsIgnoreCase(peer.name().value()) && admitsKey(peer.key());
    }

    boolean admitsKey(String proved) {
        return lastNumber == null && key.equals(proved);
    }
}
