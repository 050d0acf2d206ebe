package dev.fileswarm.protocol.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/** What an attachable subscriber reports about the programs that use its folder, and about their hooks. */
@Schema(description = "The programs that are attached to a subscriber's folder. ")
@SuppressWarnings("NullablePrimitive") // @NotNull makes a field required in the contract
public record Attachments(
        @NotNull @Min(0) @Max(Integer.MAX_VALUE) @Schema(description = "How many there are, listed or not.")
        int count,

        @NotNull @Size(max = MAX_ITEMS) @Schema(description = "Those whose hook has failed come first.")
        List<@NotNull @Valid Item> items,

        @NotNull @Schema(description = "Whether a switch would run a hook, attached or the subscriber's own.")
        boolean hasHook,

        @NotNull @Schema(description = "Whether a hook has accepted `liveVersion`.")
        boolean judged,

        @NotNull
        @Schema(
                description =
                        "Whether it gives up its turn as a canary. It then does not switch until that turn has ended.")
        boolean withdrawn) {
    public static final int MAX_ITEMS = 10;
    public static final int MAX_NAME_LENGTH = 100;
    public static final Attachments NONE = new Attachments(0, List.of(), false, false, false);

    @Schema(name = "Attachment")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Item(
            @NotNull
            @CodePointLength(max = MAX_NAME_LENGTH, message = "must have at most " + MAX_NAME_LENGTH + " characters")
            @Schema(
                    maxLength = MAX_NAME_LENGTH,
                    description = "Untrusted text. Control characters are replaced by U+FFFD.",
                    example = "server-0")
            String name,

            @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The version that it uses.") @Nullable
            Long version,

            @NotNull boolean hasHook,

            @NotNull @Schema(description = "Whether its hook failed in the last switch.")
            boolean hasFailed) {
        public Item {
            if (name != null) name = name.replaceAll("[\\p{Cc}\\p{Cs}]", "\uFFFD");
        }
    }
}
