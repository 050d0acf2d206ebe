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
                        "True for a key that was replaced. Its name is a placeholder, and the ban cannot be lifted.")
        Boolean retired) {
    static BanView of(BanDocument ban) {
        return new BanView(ban.id(), ban.key() == null ? null : Text.of(ban.key()), ban.bannedAt(), ban.retired());
    }
}
