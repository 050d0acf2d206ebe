package dev.fileswarm.protocol.rollout;

import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.OptionalLong;

/**
 * How far a step of local work is, such as checking or copying files.
 *
 * @param name untrusted text if it comes from the tracker
 * @param bytesPerSecond 0 while unknown
 */
@Schema(name = "Step", description = "Local work, such as checking or copying files. ")
@SuppressWarnings("NullablePrimitive") // @NotNull makes a field required in the contract
public record StepProgress(
        @NotNull
        @Pattern(regexp = "^[a-z ]{1,32}$", message = "must be 1 to 32 lower-case letters or spaces")
        @Schema(example = "copying")
        String name,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) long bytesDone,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "0 if the step cannot be measured.")
        long bytesTotal,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) long bytesPerSecond) {
    public static final String CHECKING = "checking";
    public static final String SEARCHING = "finding reusable data";
    public static final String COPYING = "copying";
    public static final String FETCHING_PATCH = "fetching the patch";
    public static final String APPLYING_PATCH = "applying the patch";
    public static final String SYNCING = "syncing";

    public long percent() {
        return bytesTotal <= 0 ? 0 : Math.clamp((long) (100.0 * bytesDone / bytesTotal), 0, 100);
    }

    /** Empty while the rate is unknown, and at the end. */
    public OptionalLong secondsLeft() {
        return bytesPerSecond <= 0 || bytesDone >= bytesTotal
                ? OptionalLong.empty()
                : OptionalLong.of(Math.ceilDiv(bytesTotal - bytesDone, bytesPerSecond));
    }
}
