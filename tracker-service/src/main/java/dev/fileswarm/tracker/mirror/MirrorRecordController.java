package dev.fileswarm.tracker.mirror;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.content.HolderCounts;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "mirrors", description = "What members have mirrored from the Hugging Face hub.")
@RestController
@RequestMapping("/api/v1/mirror-records")
class MirrorRecordController {
    private final MirrorRecordStore store;
    private final Peers peers;
    private final Blocks blocks;
    private final HolderCounts holders;
    private final Limits limits;

    @Schema(
            name = "MirrorRecord",
            requiredProperties = {
                "mirror",
                "kind",
                "repository",
                "name",
                "value",
                "path",
                "discardedAt",
                "time",
                "key",
                "signature",
                "completeCopies"
            })
    record View(
            String mirror,
            String kind,
            String repository,
            String name,
            String value,
            String path,
            long discardedAt,
            long time,
            String key,
            String signature,

            @Schema(description = "Online machines that hold the whole file; 0 for other kinds.")
            int completeCopies) {}

    MirrorRecordController(MirrorRecordStore store, Peers peers, Blocks blocks, HolderCounts holders, Limits limits) {
        this.store = store;
        this.peers = peers;
        this.blocks = blocks;
        this.holders = holders;
        this.limits = limits;
    }

    @Operation(
            operationId = "publishMirrorRecords",
            summary = "Publish records as a mirror",
            description = "A record replaces an older one of the same kind, repository and name. Beyond its quota, the"
                    + " caller's oldest records are dropped. docs/internals/mirror.md specifies the records.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.NO_KEY, ErrorCode.UNKNOWN_PEER, ErrorCode.BAD_CONTENT_ID})
    @PostMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void publish(@Valid @RequestBody MirrorRecordsRequest request, Caller caller) {
        PeerInfo peer = peers.keyHolder(caller);
        limits.take(Rate.PUBLISHES_PER_PEER, "mirror " + peer.name().lowerCase());
        request.requireValidFor(peer);
        Membership mirror = Membership.of(peer);
        boolean hasStored = false;
        for (MirrorRecordsRequest.Item item : request.items()) hasStored |= store.put(mirror, item);
        if (hasStored) store.trim(mirror, limits.most(Quota.MIRROR_RECORDS_PER_PEER));
    }

    @Operation(
            operationId = "listMirrorRecords",
            summary = "List the mirrors' records of one kind",
            description =
                    "By repository, name and mirror. Any member can publish records, and the tracker does not check their signatures.")
    @GetMapping
    Page<View> list(
            @RequestParam(defaultValue = MirrorRecordsRequest.FILE) @Pattern(regexp = MirrorRecordsRequest.KIND)
                    String kind,
            @Parameter(description = "Such as hf://org/repo, in lower case.")
                    @RequestParam(required = false)
                    @Pattern(regexp = MirrorRecordsRequest.WORD, message = MirrorRecordsRequest.WORD_RULE)
                    @Nullable
                    String repository,
            @RequestParam(required = false)
                    @Pattern(regexp = MirrorRecordsRequest.WORD, message = MirrorRecordsRequest.WORD_RULE)
                    @Nullable
                    String name,
            @RequestParam(required = false) @Nullable PeerName mirror,
            @Parameter(description = "The 'next' of the previous page.") @RequestParam(required = false) @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        MirrorRecordStore.Filter filter = new MirrorRecordStore.Filter(kind, repository, name, mirror);
        Page<MirrorRecordStore.Stored> page = Page.cut(
                store.list(filter, Cursor.MIRROR_RECORDS.key(after), limit + 1),
                limit,
                record -> Cursor.MIRROR_RECORDS.behind(record.id()));
        if (!kind.equals(MirrorRecordsRequest.FILE)) return page.map(record -> view(record, HolderCounts.Count.NONE));
        Map<ContentId, HolderCounts.Count> counts = holders.online(
                page.items().stream()
                        .map(record -> ContentId.parse(record.value()))
                        .distinct()
                        .toList(),
                blocks.sightOf(caller));
        return page.map(
                record -> view(record, counts.getOrDefault(ContentId.parse(record.value()), HolderCounts.Count.NONE)));
    }

    private static View view(MirrorRecordStore.Stored record, HolderCounts.Count count) {
        return new View(
                record.mirror(),
                record.kind(),
                record.repository(),
                record.name(),
                record.value(),
                record.path(),
                record.discardedAt(),
                record.time(),
                record.key(),
                record.signature(),
                count.complete());
    }
}
