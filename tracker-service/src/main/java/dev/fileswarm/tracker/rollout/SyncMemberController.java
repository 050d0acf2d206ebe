package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The members of a synced folder tell each other what they have. */
@Tag(name = RolloutController.SECTION, description = RolloutController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1/syncs/{owner}/{name}/{tag}")
class SyncMemberController {
    private final SyncMembers members;
    private final Peers peers;
    private final ReadAccess access;
    private final Blocks blocks;
    private final Limits limits;

    SyncMemberController(SyncMembers members, Peers peers, ReadAccess access, Blocks blocks, Limits limits) {
        this.members = members;
        this.peers = peers;
        this.access = access;
        this.blocks = blocks;
        this.limits = limits;
    }

    @Operation(
            operationId = "listSyncMembers",
            summary = "List the machines that sync a tag",
            description = "By name, in one page.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping
    Page<SyncMemberView> list(
            @PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        TagId id = TagId.of(owner, name, tag);
        return new Page<>(members.of(id, access.requireVisible(caller, id.artifact()), blocks.sightOf(caller)), null);
    }

    @Operation(
            operationId = "reportSync",
            summary = "Report the state of your synced folder",
            description = "Replaces your last report about the tag. Repeat it every minute.")
    @Fails({ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @PutMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @PathVariable String tag,
            @Valid @RequestBody SyncMemberReport report,
            Caller caller) {
        PeerInfo member = peers.member(caller);
        TagId id = TagId.of(owner, name, tag);
        limits.take(Rate.REPORTS_PER_PEER, member.name().lowerCase());
        access.requireVisible(caller, id.artifact());
        members.accept(member, id, report);
    }

    @Operation(
            operationId = "leaveSync",
            summary = "Remove your report about a synced folder",
            description = "Succeeds if there is none.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(@PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        members.leave(peers.member(caller), TagId.of(owner, name, tag));
    }
}
