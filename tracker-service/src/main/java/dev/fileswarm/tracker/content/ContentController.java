package dev.fileswarm.tracker.content;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.util.Locale;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "contents", description = "File contents, identified by content id.")
@RestController
@RequestMapping("/api/v1/contents")
class ContentController {
    private final Contents contents;
    private final Blocks blocks;

    ContentController(Contents contents, Blocks blocks) {
        this.contents = contents;
        this.blocks = blocks;
    }

    @Operation(
            operationId = "listContents",
            summary = "List contents",
            description =
                    "Lists the contents that any peer offers or holds, online or offline, sorted by id. Use"
                            + " `prefix` to expand an abbreviated id. The contents of private artifacts are listed too, without names.")
    @GetMapping
    Page<ContentView> list(
            @Parameter(description = "The start of a content id, at least 8 hex digits.", example = "b283788f")
                    @RequestParam(required = false)
                    @Pattern(
                            regexp = "[0-9a-fA-F]{8,64}|[0-9a-fA-F]{64}-[0-9]*(-[cn]?[0-9]*)?",
                            message = "must be the start of a content id, at least 8 hex digits")
                    String prefix,
            @Parameter(description = "The `next` cursor of the previous page.") @RequestParam(required = false)
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        String behind = Cursor.CONTENTS.key(after);
        return contents.list(
                prefix == null ? "" : prefix.toLowerCase(Locale.ROOT), behind, limit, blocks.sightOf(caller));
    }

    @Operation(
            operationId = "getContent",
            summary = "Get a content",
            description = "Fails with `content-not-found` if no peer offers or holds it.")
    @Fails(ErrorCode.CONTENT_NOT_FOUND)
    @GetMapping("/{content}")
    ContentView get(@Parameter(example = Examples.CONTENT) @PathVariable ContentId content, Caller caller) {
        return contents.get(content, blocks.sightOf(caller));
    }
}
