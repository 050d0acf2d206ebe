package dev.fileswarm.tracker.mirror;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.problem.ProblemException;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Records that a mirror publishes. */
record MirrorRecordsRequest(
        @NotNull @Size(min = 1, max = 100) List<@NotNull @Valid Item> items) {
    static final String FILE = "file";
    static final String PATTERNS = "patterns";
    static final String KIND = "patterns|revision|listing|file";
    static final String REPOSITORY = "[!-~]{1,255}";
    static final String WORD = "[^\\x00-\\x20]{1,255}";
    static final String WORD_RULE = "must have 1 to 255 characters, without spaces or control characters";

    private static final long MAX_TIME = 253_402_300_799_999L; // the end of the year 9999
    private static final int MAX_VALUE = 128;

    @Schema(name = "NewMirrorRecord")
    record Item(
            @NotNull @Pattern(regexp = KIND) String kind,
            @NotNull @Pattern(regexp = REPOSITORY) String repository,

            @NotNull @Pattern(regexp = WORD, message = WORD_RULE)
            String name,

            @NotNull @Size(max = 16_384) @Pattern(regexp = "[ -~]*", message = "must be printable ASCII")
            String value,

            @NotNull
            @Size(max = 4_096)
            @Pattern(regexp = "[^\\x00-\\x1f]*", message = "must have no control characters")
            String path,

            @NotNull @Min(0) @Max(MAX_TIME) Long discardedAt,
            @NotNull @Min(0) @Max(MAX_TIME) Long time,

            @NotNull @Size(max = 43) @Schema(description = "The caller's public key.")
            String key,

            @NotNull @Pattern(regexp = "[A-Za-z0-9_-]{86}", message = "must be 64 bytes in base64url without padding")
            String signature) {}

    /** Checks what the annotations cannot. */
    void requireValidFor(PeerInfo mirror) {
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            String field = "items[" + i + "]";
            if (!item.key().equals(mirror.key()))
                throw ProblemException.invalid(field + ".key", "must be your own key");
            if (!StandardCharsets.UTF_8
                    .newEncoder()
                    .canEncode(String.join(" ", item.repository(), item.name(), item.path()))) {
                throw ProblemException.invalid(field, "must be valid Unicode");
            }
            if (item.kind().equals(PATTERNS)) {
                if (!item.repository().equals("*") || !item.name().equals("*"))
                    throw ProblemException.invalid(field, "must have * as its repository and name");
            } else if (item.value().length() > MAX_VALUE) {
                throw ProblemException.invalid(field + ".value", "must have at most " + MAX_VALUE + " characters");
            }
            if (item.kind().equals(FILE)) ContentId.parse(item.value());
        }
    }
}
