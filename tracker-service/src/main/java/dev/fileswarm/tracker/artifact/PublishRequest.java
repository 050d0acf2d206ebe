package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.InvalidChangeException;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.problem.ProblemException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A signed version and the signed move of a tag to it. */
record PublishRequest(
        @NotNull @Min(1) @Max(Report.MAX_INTEGER) @Schema(description = "Above the sequence's lastNumber.")
        Long number,

        @NotNull
        @Schema(
                description =
                        "'tree-' and the content id of the index, in the standard layout; or the id of the change.")
        String tree,

        @NotNull @Schema(description = "The content id of the tree's body, or its stand-in for a change.")
        String body,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "The sum of the file sizes in bytes.")
        Long size,

        @NotNull @Min(0) @Max(Report.MAX_INTEGER) Long files,

        @NotNull @Schema(description = "In UTC, with at most three decimals.", format = "date-time")
        String time,

        @NotNull @Schema(description = "At most " + MAX_MESSAGE_LENGTH + " characters; may be empty.")
        String message,

        @Schema(description = "Optional signed fields: " + Attributes.RULE + ".")
        @Nullable
        @Size(max = Attributes.MAX_ENTRIES)
        Map<String, String> attributes,

        @NotNull @Pattern(regexp = SIGNATURE, message = SIGNATURE_RULE)
        String signature,

        @NotNull @Valid TagMoveRequest tag,

        @Schema(
                description =
                        "For a version without a body: its change, in base64url. See docs/internals/change-format.md.")
        @Nullable
        String change) {
    static final int MAX_MESSAGE_LENGTH = 1_000;
    static final String SIGNATURE = "[A-Za-z0-9_-]{86}";
    static final String SIGNATURE_RULE = "must be 64 bytes in base64url without padding";

    record TagMoveRequest(
            @NotNull @Pattern(regexp = Reference.Tag.PATTERN, message = Reference.Tag.RULE)
            String name,

            @NotNull @Min(1) @Max(Report.MAX_INTEGER) @Schema(description = "Above the sequence's lastCounter.")
            Long counter,

            @Schema(description = "Optional signed fields, bounded like those of a version.")
            @Nullable
            @Size(max = Attributes.MAX_ENTRIES)
            Map<String, String> attributes,

            @NotNull @Pattern(regexp = SIGNATURE, message = SIGNATURE_RULE)
            String signature) {}

    /** A version to store, and the tree that its change builds on; null if it has a body. */
    record Checked(VersionDocument version, @Nullable TreeId parentTree) {}

    /** Checks what the annotations cannot. */
    Checked check(ArtifactId id, String member) {
        TreeId treeId = parseTree();
        if (size > ContentId.parse(body).sizeBytes())
            throw ProblemException.invalid("size", "must not exceed the size of the body");
        if (message.codePointCount(0, message.length()) > MAX_MESSAGE_LENGTH
                || !message.codePoints().allMatch(PublishRequest::isAllowedInMessage)) {
            throw ProblemException.invalid(
                    "message",
                    "must have at most " + MAX_MESSAGE_LENGTH
                            + " characters, and no control characters except line feed and tab");
        }
        if (treeId.isChange() != (change != null))
            throw ProblemException.invalid("change", "must be present exactly if the tree id ends in '-change'");
        byte[] bytes = change == null ? null : decode(change);
        ChainPosition position = bytes == null ? null : positionOf(bytes, treeId);
        TagMove move = new TagMove(
                tag.name(),
                number,
                tag.counter(),
                Strategy.requireValid("tag.attributes", tag.attributes()),
                tag.signature(),
                position == null ? null : position.parent().number());
        VersionDocument version = new VersionDocument(
                ArtifactIds.versionKey(id, number),
                member,
                number,
                tree,
                body,
                size,
                files,
                parseTime(),
                message,
                Attributes.requireValid("attributes", attributes),
                signature,
                move,
                bytes == null || position == null ? null : StoredChange.of(position, bytes));
        return new Checked(version, position == null ? null : position.parent().tree());
    }

    private TreeId parseTree() {
        try {
            return TreeId.parse(tree);
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid("tree", "must be 'tree-' followed by a content id of the form ROOT-SIZE");
        }
    }

    private static byte[] decode(String change) {
        try {
            return Base64.getUrlDecoder().decode(change);
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid("change", "must be base64url");
        }
    }

    private ChainPosition positionOf(byte[] bytes, TreeId treeId) {
        try {
            ChainPosition position = ChangeFormat.check(bytes);
            TreeId actual = ChangeFormat.idOf(bytes);
            if (!actual.equals(treeId))
                throw ProblemException.invalid("tree", "must be the id of the change, " + actual);
            if (!ContentId.parse(body).equals(actual.standInForBody(size)))
                throw ProblemException.invalid("body", "must be " + actual.standInForBody(size) + " for this change");
            if (!position.tag().equals(tag.name()))
                throw ProblemException.invalid("tag.name", "must be the tag that the change names");
            return position;
        } catch (InvalidChangeException e) {
            throw ProblemException.invalid("change", String.valueOf(e.getMessage()));
        }
    }

    private static boolean isAllowedInMessage(int codePoint) {
        if (codePoint == '\n' || codePoint == '\t') return true;
        return !Character.isISOControl(codePoint) && Character.getType(codePoint) != Character.SURROGATE;
    }

    private Instant parseTime() {
        try {
            if (time.matches("(19[7-9]\\d|[2-9]\\d{3})-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,3})?Z"))
                return Instant.parse(time);
        } catch (DateTimeParseException noSuchDate) {
            // Refused below, like any other text that is not a time.
        }
        throw ProblemException.invalid("time", "must be a time in UTC from 1970 on, such as 2026-09-21T14:13:20.123Z");
    }
}
