package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/** A subscriber's states. */
record ReportsRequest(@NotNull @Size(max = MAX_ITEMS) List<@NotNull @Valid Item> items) {
    static final int MAX_ITEMS = 100;
    static final int MAX_REASON_LENGTH = 2_000;

    /** The largest integer that JSON numbers represent exactly. */
    static final long MAX_INTEGER = (1L << 53) - 1;

    @Schema(name = "ReportRequest")
    record Item(
            @NotNull String owner,
            @NotNull String name,
            @NotNull String tag,

            @NotNull @Min(0) @Max(MAX_INTEGER) @Schema(description = "The counter of the assignment's move.")
            Long counter,

            @NotNull @Min(0) @Max(Integer.MAX_VALUE) @Schema(description = "The assignment's attempt.")
            Integer attempt,

            @NotNull
            @Pattern(
                    regexp = SubscriberState.REPORTABLE,
                    message = "must be waiting, downloading, staged, live or failed")
            String state,

            @Min(0) @Max(MAX_INTEGER) @Schema(description = "The version that the subscriber runs.") @Nullable
            Long liveVersion,

            @Min(0) @Max(MAX_INTEGER) @Nullable Long bytesDone,
            @Min(0) @Max(MAX_INTEGER) @Nullable Long bytesTotal,
            @Min(0) @Max(MAX_INTEGER) @Nullable Long bytesPerSecond,

            @Min(0) @Max(MAX_INTEGER) @Schema(description = "The bytes that came over the network.") @Nullable
            Long bytesReceived,

            @CodePointLength(
                    max = MAX_REASON_LENGTH,
                    message = "must have at most " + MAX_REASON_LENGTH + " characters")
            @Schema(
                    maxLength = MAX_REASON_LENGTH,
                    description = "Control characters other than line feed and tab are replaced by U+FFFD.")
            @Nullable
            String reason,

            @Min(0)
            @Max(MAX_INTEGER)
            @Schema(
                    description =
                            "The highest version number that the subscriber has verified, for a move that it refuses."
                                    + " Needs the feature `highest-version`.")
            @Nullable
            Long highestVersion,

            @Min(0)
            @Max(MAX_INTEGER)
            @Schema(
                    description =
                            "The counter of the tag's last move that the subscriber has verified, for a move that it refuses."
                                    + " Needs the feature `highest-counter`.")
            @Nullable
            Long highestCounter,

            @Min(0)
            @Max(MAX_INTEGER)
            @Schema(description = "The bytes that came from other sites. Needs the feature `sites`.")
            @Nullable
            Long bytesImported,

            @Valid @Nullable Step step,
            @Valid @Nullable Attachments attachments,

            @Schema(
                    description =
                            "Whether a `waiting` subscriber waits for something outside the rollout, such as a source or its disk."
                                    + " If absent, a `reason` means that it does. Needs the feature `report-flags`.")
            @Nullable
            Boolean blocked,

            @Schema(
                    description =
                            "False if the subscriber's hook has not succeeded for `liveVersion`, or has failed since."
                                    + " Needs the feature `report-flags`.")
            @Nullable
            Boolean confirmed,

            @Valid @Nullable Health health) {

        Report report() {

            return new Report(
                    counter,
                    attempt,
                    SubscriberState.parse(state),
                    liveVersion,
                    bytesDone,
                    bytesTotal,
                    bytesPerSecond,
                    bytesReceived,
                    printable(reason),
                    highestVersion,
                    highestCounter,
                    bytesImported,
                    step,
                    attachments,
                    blocked,
                    confirmed,
                    health);
        }
    }

    /** A reason quotes a hook's output. Refusing it for a stray byte would hide the failure. */
    static @Nullable String printable(@Nullable String reason) {
        return reason == null ? null : reason.replaceAll("[\\p{Cc}\\p{Cs}&&[^\\n\\t]]", "\uFFFD");
    }

    /** Of two items about one tag, the later wins. */
    Map<TagId, Report> reports() {
        return items.stream()
                .collect(Collectors.toMap(
                        item -> TagId.of(new PeerName(item.owner()), item.name(), item.tag()),
                        Item::report,
                        (earlier, later) -> later));
    }
}
