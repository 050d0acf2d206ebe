package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.SearchTerms;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.content.FileName;
import dev.fileswarm.tracker.content.SearchWords;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "artifacts", description = ArtifactController.DESCRIPTION)
@RestController
@RequestMapping("/api/v1/artifacts")
class ArtifactController {
    static final String DESCRIPTION = "Named folders with signed versions.";

    private static final String AFTER = "The 'next' of the previous page.";

    private final ArtifactQueries queries;
    private final Publisher publisher;
    private final Tags tags;
    private final ArtifactRemoval removal;
    private final WriteAccess access;

    ArtifactController(
            ArtifactQueries queries, Publisher publisher, Tags tags, ArtifactRemoval removal, WriteAccess access) {
        this.queries = queries;
        this.publisher = publisher;
        this.tags = tags;
        this.removal = removal;
        this.access = access;
    }

    @Operation(
            operationId = "listArtifacts",
            summary = "List or search artifacts",
            description =
                    "By name in lower case, then owner. A short page need not be the last: follow 'next' until it is null.")
    @GetMapping
    Page<ArtifactView> list(
            @Parameter(description = "Words: each must be the start of a word of the name. `OWNER/` may precede them.")
                    @RequestParam(required = false)
                    @Size(max = FileName.MAX_BYTES)
                    @Nullable
                    String q,
            @Parameter(description = "The whole name. Case matters.") @RequestParam(required = false) @Nullable
                    String name,
            @RequestParam(required = false) @Nullable PeerName owner,
            @Parameter(description = AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        if (name != null) ArtifactIds.requireValidName(name);
        return queries.list(filterOf(q, name, owner), after, limit, caller);
    }

    /** People know an artifact as {@code OWNER/NAME}, so a search may start with the owner. */
    private static ArtifactStore.Filter filterOf(@Nullable String q, @Nullable String name, @Nullable PeerName owner) {
        String[] parts = q == null ? new String[0] : q.strip().split("/", 2);
        PeerName named = parts.length == 2 && PeerName.isValid(parts[0]) ? new PeerName(parts[0]) : null;
        if (named != null && (owner == null || owner.equals(named)))
            return new ArtifactStore.Filter(SearchTerms.ofQuery(parts[1]), name, named);
        return new ArtifactStore.Filter(SearchWords.parse(q), name, owner);
    }

    @Operation(operationId = "getArtifact", summary = "Get an artifact with its latest version")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}")
    ArtifactView get(@PathVariable PeerName owner, @PathVariable String name, Caller caller) {
        return queries.artifact(ArtifactIds.of(owner, name), caller);
    }

    @Operation(
            operationId = "removeArtifact",
            summary = "Remove an artifact with all its versions",
            description = "For the owner and operators. Its version numbers and tag counters are never used again."
                    + " Peers keep the files that they hold.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @DeleteMapping("/{owner}/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(@PathVariable PeerName owner, @PathVariable String name, Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        if (!caller.operator() && !caller.is(owner)) {
            throw new ProblemException(
                    ErrorCode.NOT_ALLOWED, "Only '" + owner + "' and operators can remove " + id + ".");
        }
        if (!removal.remove(id)) throw NotFound.artifact(id);
    }

    @Operation(
            operationId = "getArtifactSequence",
            summary = "Get the last version number and tag counter",
            description = "A new version must exceed both. Also answers for a name that is unused or was removed."
                    + " After a restore from a backup, lastNumber includes the versions that subscribers report.")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/sequence")
    SequenceView sequence(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(
                            description = "Also list the removed versions among the " + RemovedView.NUMBERS
                                    + " numbers from this one.")
                    @RequestParam(required = false)
                    @Min(1)
                    @Nullable
                    Long removedFrom,
            Caller caller) {
        return queries.sequence(ArtifactIds.of(owner, name), removedFrom, caller);
    }

    @Operation(
            operationId = "publishVersion",
            summary = "Publish a version and move a tag to it",
            description =
                    "For the owner and its writers. The first version creates the artifact, whose name "
                            + ArtifactIds.NAME_RULE
                            + ". docs/internals/artifacts.md specifies the signatures. After version-conflict, read the sequence and sign again.")
    @ApiResponse(responseCode = "201", description = "Published.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "200",
            description = "The same version was already published.",
            useReturnTypeSchema = true)
    @Fails({
        ErrorCode.BAD_CONTENT_ID,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.BAD_SIGNATURE,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.VERSION_CONFLICT,
        ErrorCode.TAG_HAS_CHAIN
    })
    @PostMapping("/{owner}/{name}/versions")
    ResponseEntity<VersionView> publish(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Valid @RequestBody PublishRequest request,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        Author author = access.requireAuthor(caller, id);
        Publisher.Result result = publisher.publish(author, id, request);
        return ResponseEntity.status(result.created() ? HttpStatus.CREATED : HttpStatus.OK)
                .body(queries.view(author.owner(), name, result.version(), caller));
    }

    @Operation(operationId = "listVersions", summary = "List an artifact's versions", description = "Newest first.")
    @Fails({ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/versions")
    Page<VersionView> versions(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(description = AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        return queries.versions(ArtifactIds.of(owner, name), after, limit, caller);
    }

    @Operation(
            operationId = "listChanges",
            summary = "List the changes of an artifact's versions",
            description = "Newest first. Versions that have a body are left out. A short page need not be the last.")
    @Fails({ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/changes")
    Page<ChangeView> changes(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(description = "The number of the first version to list. The default is the newest.")
                    @RequestParam(required = false)
                    @Min(1)
                    @Max(Report.MAX_INTEGER)
                    @Nullable
                    Long through,
            @Parameter(description = AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        return queries.changes(
                ArtifactIds.of(owner, name), after, through == null ? Long.MAX_VALUE : through + 1, limit, caller);
    }

    @Operation(operationId = "getVersion", summary = "Get a version by its number")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.ARTIFACT_NOT_FOUND,
        ErrorCode.VERSION_NOT_FOUND,
        ErrorCode.NOT_ALLOWED
    })
    @GetMapping("/{owner}/{name}/versions/{number}")
    VersionView version(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @PathVariable @Min(1) long number,
            @Parameter(description = "A peer to leave out of completeCopies, such as a publisher that wants to exit.")
                    @RequestParam(required = false)
                    @Nullable
                    PeerName except,
            Caller caller) {
        return queries.version(ArtifactIds.of(owner, name), number, except, caller);
    }

    @Operation(
            operationId = "removeVersion",
            summary = "Remove a version",
            description =
                    "For the owner and operators. Its number is never used again. Removing the last version removes the artifact.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.ARTIFACT_NOT_FOUND,
        ErrorCode.VERSION_NOT_FOUND,
        ErrorCode.VERSION_TAGGED,
        ErrorCode.TAG_HAS_CHAIN
    })
    @DeleteMapping("/{owner}/{name}/versions/{number}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeVersion(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @PathVariable @Min(1) long number,
            @Parameter(description = "Also remove the tags that point to it. Otherwise a tagged version is refused.")
                    @RequestParam(defaultValue = "false")
                    boolean untag,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        removal.removeVersion(access.requireOwnerOrOperator(caller, id), id, number, untag);
    }

    @Operation(operationId = "listTags", summary = "List an artifact's tags", description = "By name.")
    @Fails({ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/tags")
    Page<TagView> tags(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(description = AFTER) @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        return queries.tags(ArtifactIds.of(owner, name), after, limit, caller);
    }

    @Operation(operationId = "getTag", summary = "Get a tag and the version that it points to")
    @Fails({ErrorCode.VALIDATION_FAILED, ErrorCode.ARTIFACT_NOT_FOUND, ErrorCode.TAG_NOT_FOUND, ErrorCode.NOT_ALLOWED})
    @GetMapping("/{owner}/{name}/tags/{tag}")
    TagView tag(@PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        TagId.requireValidName(tag);
        return queries.tag(ArtifactIds.of(owner, name), tag, caller);
    }

    @Operation(
            operationId = "moveTag",
            summary = "Create or move a tag",
            description = "For the owner and its writers. The tag " + Reference.Tag.RULE
                    + ". After version-conflict, read the sequence and sign again.")
    @Fails({
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.BAD_SIGNATURE,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.ARTIFACT_NOT_FOUND,
        ErrorCode.VERSION_NOT_FOUND,
        ErrorCode.VERSION_CONFLICT,
        ErrorCode.TAG_HAS_CHAIN
    })
    @PutMapping("/{owner}/{name}/tags/{tag}")
    TagView moveTag(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @PathVariable String tag,
            @Valid @RequestBody MoveTagRequest request,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        Author author = access.requireAuthor(caller, id);
        TagMove move = request.toMove(tag);
        return TagView.of(move, queries.view(author.owner(), name, tags.move(author, id, move), caller));
    }

    @Operation(operationId = "removeTag", summary = "Remove a tag", description = "For the owner. The version stays.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.UNKNOWN_PEER,
        ErrorCode.ARTIFACT_NOT_FOUND,
        ErrorCode.TAG_NOT_FOUND
    })
    @DeleteMapping("/{owner}/{name}/tags/{tag}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void removeTag(@PathVariable PeerName owner, @PathVariable String name, @PathVariable String tag, Caller caller) {
        TagId.requireValidName(tag);
        ArtifactId id = ArtifactIds.of(owner, name);
        tags.remove(access.requireOwner(caller, id), id, tag);
    }
}
