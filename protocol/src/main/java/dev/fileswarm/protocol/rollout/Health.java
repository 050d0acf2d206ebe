package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.Locale;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/** Whether a machine's server answers. Unlike a subscriber's state, this stays valid when the tag moves. */
@Schema(description = "Whether a subscriber's server answers. Absent without a check or a server. ")
@JsonInclude(JsonInclude.Include.NON_NULL)
@SuppressWarnings("NullablePrimitive") // @NotNull makes a field required in the contract
public record Health(
        @NotNull(message = "must be starting, healthy or unhealthy")
        @Schema(implementation = String.class, pattern = "^(starting|healthy|unhealthy)$", example = "healthy")
        Status status,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The version that the server was given.")
        long version,

        @CodePointLength(
                max = Report.MAX_REASON_LENGTH,
                message = "must have at most " + Report.MAX_REASON_LENGTH + " characters")
        @Schema(
                maxLength = Report.MAX_REASON_LENGTH,
                description =
                        "Why it is unhealthy. Untrusted text. Control characters other than line feed and tab are replaced by U+FFFD.")
        @Nullable
        String reason) {
    public enum Status {
        /** The server has neither answered nor failed on this version yet. */
        @JsonEnumDefaultValue
        STARTING,
        HEALTHY,
        UNHEALTHY;

        /** The spelling in JSON, metrics and tables. */
        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Health starting(long version) {
        return new Health(Status.STARTING, version, null);
    }

    public static Health healthy(long version) {
        return new Health(Status.HEALTHY, version, null);
    }

    public static Health unhealthy(long version, String reason) {
        return new Health(Status.UNHEALTHY, version, reason);
    }

    public boolean is(Status other) {
        return status == other;
    }
}
