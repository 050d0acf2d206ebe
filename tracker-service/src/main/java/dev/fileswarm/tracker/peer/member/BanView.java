package dev.fileswarm.tracker.peer.member;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.peer.signing.Text;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;

@Schema(name = "Ban")
@JsonInclude(JsonInclude.Include.NON_NULL)
record BanView(
        @Schema(
                description = "The banned name, in lower case.",
                requiredMode = Schema.RequiredMode.REQUIRED,
                example = "mallory")
        String name,

        @Schema(description = "The key that is banned with the name; absent if it had none.")
        String key,

        @Schema(requiredMode = Schema.RequiredMode.REQUIRED) Instant bannedAt,

        @Schema(
                description =
                        "True for a key that was replaced, or whose member was removed. Its name is a placeholder, and the ban cannot be lifted.")
        Boolean retired,

        @Schema(description = "A removed member. Only its credential for the key is refused, until it joins again.")
        String member) {
    static BanView of(BanDocument ban) {
        BanDocument.Removed removed = ban.removed();
        byte[] key = removed == null ? ban.key() : removed.key();
        return new BanView(
                ban.id(),
                key == null ? null : Text.of(key),
                ban.bannedAt(),
                ban.retired(),
                removed == null ? null : removed.name());
    }
}
