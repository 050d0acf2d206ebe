package dev.fileswarm.tracker.swarm;

import dev.fileswarm.protocol.InvalidValue;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.FieldProblem;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.ChunkMap;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

record AnnouncementRequest(
        @NotNull
        @Min(0)
        @Schema(
                description = "Must increase each time the peer starts. The start time is a good choice.",
                example = "1790000000000")
        Long epoch,

        @NotNull @Min(0) @Schema(description = "Must increase with each request within an epoch.", example = "1")
        Long sequence,

        @NotNull @Size(max = MAX_ANNOUNCEMENTS) List<@NotNull @Valid Entry> announcements,

        @Schema(description = "If true, the tracker discards all announcements from earlier epochs.")
        Boolean full) {
    static final int MAX_ANNOUNCEMENTS = 1_000;

    @Schema(name = "Announcement", description = "Set exactly one of `map`, `complete` and `gone`.")
    record Entry(
            @NotNull @Schema(example = AnnouncementController.EXAMPLE_CONTENT)
            String content,

            @Schema(
                    description = "Bitmap of the chunks held, in base64url. Chunk i is bit 7 - i % 8 of byte i / 8. Its"
                            + " length must match the chunk count, and spare bits must be 0.",
                    nullable = true)
            String map,

            @Schema(description = "True if the peer holds all chunks.", nullable = true, example = "true")
            Boolean complete,

            @Schema(description = "True if the peer no longer holds any chunk.", nullable = true)
            Boolean gone) {}

    boolean isFull() {
        return Boolean.TRUE.equals(full);
    }

    /** One for each content; of several for the same one the last counts. */
    Collection<Announcement> parsed() {
        Map<ContentId, Announcement> parsed = new LinkedHashMap<>();
        for (int i = 0; i < announcements.size(); i++) {
            Announcement announcement = parse("announcements[" + i + "]", announcements.get(i));
            parsed.put(announcement.content(), announcement);
        }
        return parsed.values();
    }

    private static Announcement parse(String field, Entry entry) {
        boolean complete = Boolean.TRUE.equals(entry.complete());
        boolean gone = Boolean.TRUE.equals(entry.gone());
        long said = Stream.of(complete, gone, entry.map() != null)
                .filter(Boolean::booleanValue)
                .count();
        if (said != 1)
            throw problem(ErrorCode.VALIDATION_FAILED, field, "must have exactly one of map, complete and gone");
        try {
            ContentId content = ContentId.parse(entry.content());
            int chunkCount = content.chunkCount();
            if (gone) return new Announcement(content, null);
            return new Announcement(
                    content, complete ? ChunkMap.complete(chunkCount) : ChunkMap.ofText(chunkCount, entry.map()));
        } catch (InvalidValue.OfContentId e) {
            throw problem(ErrorCode.BAD_CONTENT_ID, field + ".content", e.sentence());
        } catch (InvalidValue e) {
            throw problem(ErrorCode.VALIDATION_FAILED, field + ".map", e.sentence());
        }
    }

    private static ProblemException problem(ErrorCode code, String field, String message) {
        return new ProblemException(
                code, "Nothing was announced. " + field + ": " + message, List.of(new FieldProblem(field, message)));
    }
}
