package dev.fileswarm.tracker.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.bson.Document;
import org.hibernate.validator.constraints.CodePointLength;
import org.jspecify.annotations.Nullable;

/** What an attachable subscriber reports about the programs that use its folder, and about their hooks. */
@Schema(
        description =
                "The programs that are attached to a subscriber's folder. Reporting them needs the feature `attachable`.")
record Attachments(
        @NotNull @Min(0) @Max(Integer.MAX_VALUE) @Schema(description = "How many there are, listed or not.")
        Integer count,

        @NotNull @Size(max = MAX_ITEMS) @Schema(description = "Those whose hook has failed come first.")
        List<@NotNull @Valid Item> items,

        @NotNull @Schema(description = "Whether a switch would run a hook, attached or the subscriber's own.")
        Boolean hasHook,

        @NotNull @Schema(description = "Whether a hook has accepted `liveVersion`.")
        Boolean judged,

        @NotNull
        @Schema(
                description =
                        "Whether it gives up its turn as a canary. It then does not switch until that turn has ended.")
        Boolean withdrawn) {
    static final int MAX_ITEMS = 10;
    static final int MAX_NAME_LENGTH = 100;
    static final Attachments NONE = new Attachments(0, List.of(), false, false, false);

    @Schema(name = "Attachment")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Item(
            @NotNull
            @CodePointLength(max = MAX_NAME_LENGTH, message = "must have at most " + MAX_NAME_LENGTH + " characters")
            @Schema(
                    maxLength = MAX_NAME_LENGTH,
                    description = "Untrusted text. Control characters are replaced by U+FFFD.",
                    example = "server-0")
            String name,

            @Min(0) @Max(ReportsRequest.MAX_INTEGER) @Schema(description = "The version that it uses.") @Nullable
            Long version,

            @NotNull Boolean hasHook,

            @NotNull @Schema(description = "Whether its hook failed in the last switch.")
            Boolean hasFailed) {
        Item {
            if (name != null) name = name.replaceAll("[\\p{Cc}\\p{Cs}]", "\uFFFD");
        }

        private Document toBson() {
            return new Document("name", name)
                    .append("version", version)
                    .append("hasHook", hasHook)
                    .append("hasFailed", hasFailed);
        }

        private static Item of(Document bson) {
            return new Item(
                    bson.getString("name"),
                    bson.getLong("version"),
                    bson.getBoolean("hasHook"),
                    bson.getBoolean("hasFailed"));
        }
    }

    Document toBson() {
        return new Document("count", count)
                .append("items", items.stream().map(Item::toBson).toList())
                .append("hasHook", hasHook)
                .append("judged", judged)
                .append("withdrawn", withdrawn);
    }

    static Attachments of(Document bson) {
        return new Attachments(
                bson.getInteger("count"),
                bson.getList("items", Document.class).stream().map(Item::of).toList(),
                bson.getBoolean("hasHook"),
                bson.getBoolean("judged"),
                bson.getBoolean("withdrawn"));
    }
}
