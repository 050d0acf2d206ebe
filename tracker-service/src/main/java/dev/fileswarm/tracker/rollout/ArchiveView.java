package dev.fileswarm.tracker.rollout;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(name = "Archive", description = "A peer that keeps copies of an artifact's versions, and uses none.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ArchiveView(
        @Schema(requiredMode = REQUIRED, example = "vault") String peer,
        @Schema(requiredMode = REQUIRED) boolean online,

        @Schema(
                requiredMode = REQUIRED,
                description = "Whether it is offline, but may be reconnecting after an outage of the tracker.")
        boolean recovering,

        @Schema(description = "The tag that it follows; absent for all.") @Nullable
        String tag,

        @Schema(requiredMode = REQUIRED, description = "From its last report.")
        List<ArchiveReport.Version> versions) {
    /** A reason can name the archive's bucket, and the accounts and roles in the store's answer. */
    ArchiveView withoutReasons() {
        List<ArchiveReport.Version> bare = versions.stream()
                .map(version -> version.reason() == null
                        ? version
                        : new ArchiveReport.Version(
                                version.number(), version.state(), version.attempt(), SubscriberView.WITHHELD))
                .toList();
        return new ArchiveView(peer, online, recovering, tag, bare);
    }
}
