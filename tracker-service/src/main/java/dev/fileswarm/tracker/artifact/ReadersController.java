package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.CallerSession;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.signing.Credentials;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Optional;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "artifacts", description = ArtifactController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1/artifacts/{owner}/{name}")
class ReadersController {
    private final Readers readers;
    private final ReadAccess readAccess;
    private final WriteAccess writeAccess;
    private final WriteRules rules;
    private final Credentials credentials;
    private final Peers peers;

    record ReadersRequest(
            @NotNull
            @Size(max = Readers.MAX_ENTRIES)
            @Schema(description = "Names of members, and of groups after `@`.")
            List<@NotNull @Pattern(regexp = Reader.FORM, message = Reader.RULE) String> readers) {

        boolean matches(ReadersDocument list) {
            return readers.stream().allMatch(name -> list.readers().stream().anyMatch(reader -> reader.isNamed(name)))
                    && list.readers().stream()
                            .allMatch(reader -> readers.stream().anyMatch(reader::isNamed));
        }
    }

    @Schema(name = "Grant")
    record GrantView(
            @Schema(
                    requiredMode = Schema.RequiredMode.REQUIRED,
                    description = "As docs/internals/wire-protocol.md specifies it.")
            String grant) {}

    ReadersController(
            Readers readers,
            ReadAccess readAccess,
            WriteAccess writeAccess,
            WriteRules rules,
            Credentials credentials,
            Peers peers) {
        this.readers = readers;
        this.readAccess = readAccess;
        this.writeAccess = writeAccess;
        this.rules = rules;
        this.credentials = credentials;
        this.peers = peers;
    }

    @Operation(
            operationId = "getReaders",
            summary = "Get the readers of a private artifact",
            description = "For its readers and operators. A public artifact has no list.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED, ErrorCode.READERS_NOT_FOUND})
    @GetMapping("/readers")
    ReadersView get(@PathVariable PeerName owner, @PathVariable String name, Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        return viewOf(id, visibleList(caller, id));
    }

    private ReadersView viewOf(ArtifactId id, ReadersDocument list) {
        return ReadersView.of(id, list, readAccess.audienceOf(id), peers);
    }

    @Operation(
            operationId = "setReaders",
            summary = "Replace the readers of an artifact",
            description =
                    "For the owner and operators, also before the first version. Makes the artifact private for good."
                            + " A writer may only repeat the current list.")
    @Fails({ErrorCode.NOT_ALLOWED, ErrorCode.NO_KEY, ErrorCode.UNKNOWN_PEER})
    @PutMapping("/readers")
    ReadersView set(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Valid @RequestBody ReadersRequest request,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        Optional<ReadersDocument> repeated = !caller.is(owner) && writeAccess.mayWrite(caller, id)
                ? readAccess.audienceOf(id).list().filter(request::matches)
                : Optional.empty();
        return viewOf(id, repeated.orElseGet(() -> readers.replace(ownerForChange(caller, id), id, request.readers())));
    }

    @Operation(
            operationId = "addReader",
            summary = "Add a reader",
            description =
                    "For the owner and operators. Makes the artifact private for good. A member is listed with its current key.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED, ErrorCode.NO_KEY, ErrorCode.UNKNOWN_PEER})
    @PutMapping("/readers/{reader}")
    ReadersView add(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(example = "@gpu") @PathVariable @Pattern(regexp = Reader.FORM, message = Reader.RULE)
                    String reader,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        return viewOf(id, readers.add(ownerForChange(caller, id), id, reader));
    }

    @Operation(
            operationId = "removeReader",
            summary = "Remove a reader",
            description = "For the owner and operators. The artifact stays private, also without readers."
                    + " Fails if the member would still read it, as a writer or through a listed group.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.READERS_NOT_FOUND,
        ErrorCode.STILL_ADMITTED
    })
    @DeleteMapping("/readers/{reader}")
    ReadersView remove(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(example = "@gpu") @PathVariable @Pattern(regexp = Reader.FORM, message = Reader.RULE)
                    String reader,
            @Parameter(description = "Whether to remove the entry even if the member keeps its access.")
                    @RequestParam(defaultValue = "false")
                    boolean entryOnly,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        return viewOf(id, readers.remove(ownerForChange(caller, id), id, reader, entryOnly));
    }

    @Operation(
            operationId = "confirmReaders",
            summary = "Confirm the readers after a restore",
            description =
                    "For the owner and operators. Publishers that have seen an epoch which the tracker has lost then push again.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.READERS_NOT_FOUND
    })
    @PostMapping("/reader-confirmations")
    ReadersView confirm(@PathVariable PeerName owner, @PathVariable String name, Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        return viewOf(id, readers.confirm(ownerForChange(caller, id), id));
    }

    @Operation(
            operationId = "createGrant",
            summary = "Get a grant to download a private artifact",
            description = "For its readers. A grant names your key, and lasts a day or until the next epoch.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.READERS_NOT_FOUND
    })
    @PostMapping("/grants")
    GrantView grant(@PathVariable PeerName owner, @PathVariable String name, Caller caller, CallerSession session) {
        ArtifactId id = ArtifactIds.of(owner, name);
        PeerInfo self = peers.keyHolder(caller);
        // A revocation ends with a new epoch. Reading the epoch before the rights and the session keeps it from a
        // removed reader.
        ReadersDocument list = visibleList(caller, id);
        if (!peers.isSignedIn(session)) throw ProblemException.notSignedIn();
        return new GrantView(credentials.grant(list.scope(), self.key(), list.epoch()));
    }

    private ReadersDocument visibleList(Caller caller, ArtifactId id) {
        Audience audience = readAccess.audienceOf(id);
        return audience.list()
                .filter(_ -> readAccess.mayRead(caller, audience))
                .orElseThrow(() -> NotFound.readers(id));
    }

    private PeerInfo ownerForChange(Caller caller, ArtifactId id) {
        PeerInfo owner = writeAccess.requireOwnerOrOperator(caller, id);
        if (!caller.operator()) rules.countRequest(owner);
        return owner;
    }
}
