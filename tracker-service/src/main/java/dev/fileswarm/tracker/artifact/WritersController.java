package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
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

@Tag(name = "artifacts", description = ArtifactController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1/artifacts/{owner}/{name}/writers")
class WritersController {
    private final Writers writers;
    private final WriteAccess access;
    private final Peers peers;
    private final ReadAccess readAccess;
    private final Readers readers;

    WritersController(Writers writers, WriteAccess access, Peers peers, ReadAccess readAccess, Readers readers) {
        this.writers = writers;
        this.access = access;
        this.peers = peers;
        this.readAccess = readAccess;
        this.readers = readers;
    }

    @Operation(operationId = "getWriters", summary = "Get the owner's signed list of an artifact's writers")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.UNKNOWN_PEER, ErrorCode.WRITERS_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping
    WritersView get(@PathVariable PeerName owner, @PathVariable String name, Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        PeerInfo registered = peers.known(owner);
        return writers.find(registered, id)
                .filter(_ -> readAccess.mayRead(caller, readAccess.audienceOf(id)))
                .map(list -> WritersView.of(registered, id, list))
                .orElseThrow(() -> new ProblemException(ErrorCode.WRITERS_NOT_FOUND, id + " has no list of writers."));
    }

    @Operation(
            operationId = "setWriters",
            summary = "Replace the list of an artifact's writers",
            description = "For the owner, also before the first version. A writer can publish versions, move tags and"
                    + " retry rollouts. docs/internals/artifacts.md specifies the signature.")
    @Fails({
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.BAD_SIGNATURE,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.VERSION_CONFLICT
    })
    @PutMapping
    WritersView set(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Valid @RequestBody WritersRequest request,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        PeerInfo self = access.requireOwner(caller, id);
        WritersDocument list = writers.replace(self, id, request);
        readers.startEpoch(id); // writers read, and one may have been removed
        return WritersView.of(self, id, list);
    }

    @Operation(
            operationId = "disableWriter",
            summary = "Disable a writer",
            description = "For operators. The writer's keys lose their rights to this artifact, also in later lists."
                    + " Their earlier records stay valid.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER, ErrorCode.WRITER_NOT_FOUND})
    @PutMapping("/{writer}/disabled")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void disable(
            @PathVariable PeerName owner, @PathVariable String name, @PathVariable PeerName writer, Caller caller) {
        setDisabled(caller, ArtifactIds.of(owner, name), writer, true);
    }

    @Operation(operationId = "enableWriter", summary = "Enable a disabled writer", description = "For operators.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER, ErrorCode.WRITER_NOT_FOUND})
    @DeleteMapping("/{writer}/disabled")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void enable(@PathVariable PeerName owner, @PathVariable String name, @PathVariable PeerName writer, Caller caller) {
        setDisabled(caller, ArtifactIds.of(owner, name), writer, false);
    }

    private void setDisabled(Caller caller, ArtifactId id, PeerName writer, boolean isDisabled) {
        Peers.requireOperator(caller);
        writers.setDisabled(peers.known(id.owner()), id, writer, isDisabled);
        readers.startEpoch(id);
    }
}
