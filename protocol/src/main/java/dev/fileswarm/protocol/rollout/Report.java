package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Objects;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/**
 * What a subscriber says about one tag. The request, its contract and the stored document all follow from the components.
 *
 * <p>Owner, name and tag address a report in a request. They are empty in one that the tracker has stored or inferred.
 */
@Schema(name = "ReportRequest")
@JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE)
@SuppressWarnings("NullablePrimitive") // @NotNull makes a field required in the contract
public record Report(
        @NotNull String owner,
        @NotNull String name,
        @NotNull String tag,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The counter of the assignment's move.")
        long counter,

        @NotNull @Min(0) @Max(Integer.MAX_VALUE) @Schema(description = "The assignment's attempt.")
        int attempt,

        @NotNull(message = "must be waiting, downloading, staged, live or failed")
        @Schema(implementation = String.class, pattern = "waiting|downloading|staged|live|failed")
        State state,

        @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The version that the subscriber runs.") @Nullable
        Long liveVersion,

        @Min(0) @Max(Report.MAX_INTEGER) @Nullable Long bytesDone,
        @Min(0) @Max(Report.MAX_INTEGER) @Nullable Long bytesTotal,
        @Min(0) @Max(Report.MAX_INTEGER) @Nullable Long bytesPerSecond,

        @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The bytes that came over the network.") @Nullable
        Long bytesReceived,

        @CodePointLength(
                max = Report.MAX_REASON_LENGTH,
                message = "must have at most " + Report.MAX_REASON_LENGTH + " characters")
        @Schema(
                maxLength = Report.MAX_REASON_LENGTH,
                description = "Control characters other than line feed and tab are replaced by U+FFFD.")
        @Nullable
        String reason,

        @Min(0)
        @Max(Report.MAX_INTEGER)
        @Schema(
                description =
                        "The highest version number that the subscriber has verified, for a move that it refuses.")
        @Nullable
        Long highestVersion,

        @Min(0)
        @Max(Report.MAX_INTEGER)
        @Schema(
                description =
                        "The counter of the tag's last move that the subscriber has verified, for a move that it refuses.")
        @Nullable
        Long highestCounter,

        @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The bytes that came from other sites.") @Nullable
        Long bytesImported,

        @Valid @Nullable StepProgress step,
        @Valid @Nullable Attachments attachments,

        @Schema(
                description =
                        "Whether a `waiting` subscriber waits for something outside the rollout, such as a source or its disk."
                                + " If absent, a `reason` means that it does.")
        @Nullable
        Boolean blocked,

        @Schema(
                description =
                        "False if the subscriber's hook has not succeeded for `liveVersion`, or has failed since.")
        @Nullable
        Boolean confirmed,

        @Valid @Nullable Health health) {
    public static final int MAX_PER_REQUEST = 100;
    public static final int MAX_REASON_LENGTH = 2_000;

    /** The largest integer that JSON numbers represent exactly. */
    public static final long MAX_INTEGER = (1L << 53) - 1;

    /** Starts the line of a reason at which the hook's run for the former version begins. Part of the format: every release reads it. */
    public static final String REVERT_MARKER = "after switching back";

    public Report {
        reason = printable(reason);
        if (health != null) health = new Health(health.status(), health.version(), printable(health.reason()));
    }

    /** What the tracker assumes of a subscriber that has not said how it stands. */
    public static Report inferred(
            long counter, int attempt, State state, @Nullable Long liveVersion, @Nullable String reason) {
        return new Report(
                "",
                "",
                "",
                counter,
                attempt,
                state,
                liveVersion,
                null,
                null,
                null,
                null,
                reason,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /** A reason quotes a hook's output. Refusing it for a stray byte would hide the failure. */
    public static @Nullable String printable(@Nullable String reason) {
        return reason == null ? null : reason.replaceAll("[\\p{Cc}\\p{Cs}&&[^\\n\\t]]", "\uFFFD");
    }

    /** Whether it waits for something outside the rollout, such as a source or its disk. Without the flag, a reason says so. */
    public boolean isBlocked() {
        return state == State.WAITING && (blocked == null ? reason != null : blocked);
    }

    /** Whether it says that its hook has not succeeded for {@code liveVersion}, or has failed since. */
    public boolean isUnconfirmed() {
        return Boolean.FALSE.equals(confirmed);
    }

    /** Whether a later move has taken it past this version. It then refuses a restored tracker's move without trying the version. */
    public boolean isAheadOf(long version) {
        return highestCounter != null && highestCounter > counter && liveVersion != null && liveVersion > version;
    }

    public boolean isUnhealthy() {
        return health != null && health.is(Health.Status.UNHEALTHY);
    }

    /** Whether its server is unhealthy on a version whose switch has ended. Until then, the switch's own verdict counts. */
    public boolean isUnhealthyOn(long version) {
        return hasServerOn(version) && isUnhealthy();
    }

    /** Whether its health is about this version, and its switch to that has ended. */
    public boolean hasServerOn(long version) {
        boolean hasSwitched =
                state == State.LIVE || (Boolean.TRUE.equals(confirmed) && Objects.equals(liveVersion, version));
        return hasSwitched && health != null && health.version() == version;
    }

    /** Whether its server answers, as far as it knows. */
    public boolean isWell() {
        return health == null || health.is(Health.Status.HEALTHY);
    }
}
