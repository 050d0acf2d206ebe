package dev.fileswarm.tracker.peer.block;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(
        name = "blocks",
        description = "Blocked peers cannot send you messages or open private links, and see you as offline."
                + " They are not notified.")
@RestController
@RequestMapping("/api/v1/blocks")
class BlockController {
    private final Blocks blocks;

    BlockController(Blocks blocks) {
        this.blocks = blocks;
    }

    @Schema(name = "Block")
    record BlockView(
            @Schema(description = "The blocked peer.", requiredMode = Schema.RequiredMode.REQUIRED, example = "ann")
            String name,

            @Schema(requiredMode = Schema.RequiredMode.REQUIRED)
            Instant since) {
        static BlockView of(BlockDocument block) {
            return new BlockView(block.name(), block.since());
        }
    }

    @Operation(operationId = "listBlocks", summary = "List the peers that you have blocked")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @GetMapping
    Page<BlockView> list(
            @Parameter(description = "The `next` cursor of the previous page.") @RequestParam(required = false)
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        String behind = Cursor.BLOCKS.key(after);
        return blocks.list(caller, behind, limit).map(BlockView::of);
    }

    @Operation(
            operationId = "block",
            summary = "Block a peer",
            description = "Covers messages, private links and presence. The block follows the key, so it survives "
                    + "deregistration. For a name without a key, it lasts until that name is deregistered.")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.YOURSELF, ErrorCode.ALREADY_BLOCKED, ErrorCode.NOT_ALLOWED})
    @PutMapping("/{name}")
    @ResponseStatus(HttpStatus.CREATED)
    BlockView block(@PathVariable PeerName name, Caller caller) {
        return BlockView.of(blocks.block(caller, name));
    }

    @Operation(operationId = "unblock", summary = "Unblock a peer")
    @Fails({ErrorCode.UNKNOWN_PEER, ErrorCode.NOT_BLOCKED, ErrorCode.NOT_ALLOWED})
    @DeleteMapping("/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unblock(@PathVariable PeerName name, Caller caller) {
        blocks.unblock(caller, name);
    }
}
