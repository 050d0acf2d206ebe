package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ArtifactIds;
import dev.fileswarm.tracker.artifact.ReadAccess;
import dev.fileswarm.tracker.artifact.WriteAccess;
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
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Archives report their versions, and publishers read them. */
@Tag(name = RolloutController.SECTION, description = RolloutController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1/archives/{owner}/{name}")
class ArchiveController {
    private final Archives archives;
    private final Peers peers;
    private final ReadAccess access;
    private final WriteAccess writeAccess;
    private final Blocks blocks;
    private final Limits limits;

    ArchiveController(
            Archives archives, Peers peers, ReadAccess access, WriteAccess writeAccess, Blocks blocks, Limits limits) {
        this.archives = archives;
        this.peers = peers;
        this.access = access;
        this.writeAccess = writeAccess;
        this.blocks = blocks;
        this.limits = limits;
    }

    @Operation(
            operationId = "listArchives",
            summary = "List an artifact's archives",
            description = "By name, in one page. The artifact must have a tag.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping
    Page<ArchiveView> list(@PathVariable PeerName owner, @PathVariable String name, Caller caller) {
        ArtifactId artifact = ArtifactIds.of(owner, name);
        List<ArchiveView> views =
                archives.of(artifact, access.requireVisible(caller, artifact), blocks.sightOf(caller));
        if (writeAccess.mayControl(caller, artifact)) return new Page<>(views, null);
        return new Page<>(
                views.stream()
                        .map(view -> caller.is(new PeerName(view.peer())) ? view : view.withoutReasons())
                        .toList(),
                null);
    }

    @Operation(
            operationId = "reportArchive",
            summary = "Report the versions in your archive",
            description =
                    "Replaces your last report about the artifact. Report again after you have replaced your subscriptions.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER})
    @PutMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Valid @RequestBody ArchiveReport report,
            Caller caller) {
        PeerInfo member = peers.member(caller);
        limits.take(Rate.REPORTS_PER_PEER, member.name().lowerCase());
        archives.accept(member, ArtifactIds.of(owner, name), report);
    }
}
