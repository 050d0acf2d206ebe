package dev.fileswarm.tracker.search;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.ArtifactIds;
import dev.fileswarm.tracker.content.FileName;
import dev.fileswarm.tracker.content.SearchWords;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "paths", description = "Finding files inside pushed folders.")
@RestController
@RequestMapping("/api/v1")
class PathController {
    private final SearchScope scope;
    private final PathSearch search;
    private final FolderLevels levels;
    private final Listings listings;
    private final PathIndexes indexes;

    PathController(SearchScope scope, PathSearch search, FolderLevels levels, Listings listings, PathIndexes indexes) {
        this.scope = scope;
        this.search = search;
        this.levels = levels;
        this.listings = listings;
        this.indexes = indexes;
    }

    record ListingRequest(
            @Schema(description = "The version's tree id, or `tree-` and the id of a checkpoint's index.") @NotNull
            String tree,

            @Schema(description = "The packed listing, in base64url. Required without `copyOf`.") @Nullable
            String listing,

            @Schema(
                    description =
                            "Instead of `listing`: the tree id of a version with the same paths, whose listing is searched until this one is sent.")
            @Nullable
            String copyOf) {}

    @Operation(
            operationId = "searchPaths",
            summary = "Search the files in pushed folders",
            description =
                    "Looks into the version that `fileswarm get OWNER/NAME` fetches, of each artifact that you may read."
                            + " Files with all words in their name come first, and the artifacts take turns.")
    @GetMapping("/paths")
    PathSearch.Result search(
            @Parameter(description = "Words, as for offers. They match the file's name and its folders.")
                    @RequestParam(required = false)
                    @Size(max = FileName.MAX_BYTES)
                    @Nullable
                    String q,
            @Parameter(description = "The exact file name (case-sensitive).") @RequestParam(required = false) @Nullable
                    String name,
            @Parameter(description = SearchWords.EXTENSION)
                    @RequestParam(required = false)
                    @Pattern(regexp = FileExtension.FORM, message = FileExtension.RULE)
                    @Nullable
                    String extension,
            @RequestParam(required = false) @Nullable PeerName owner,
            @Parameter(description = "Minimum size in bytes.") @RequestParam(required = false) @Min(0) @Nullable
                    Long minSize,
            @Parameter(description = "Maximum size in bytes.") @RequestParam(required = false) @Min(0) @Nullable
                    Long maxSize,
            @Parameter(description = "Filter by whether the owner is online.") @RequestParam(required = false) @Nullable
                    Boolean online,
            @Parameter(description = "The `next` cursor of the previous page.")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        PathFilter filter = new PathFilter(SearchWords.parse(q), name, extension, minSize, maxSize);
        List<SharedFolder> folders = scope.all(caller, owner).stream()
                .filter(folder -> online == null || online == folder.online())
                .toList();
        return search.search(folders, filter, after, limit);
    }

    @Operation(
            operationId = "listFolder",
            summary = "List one level of a pushed folder",
            description = "Lists the version that a search looks into, by name. Links and empty folders are left out.")
    @Fails({
        ErrorCode.VALIDATION_FAILED,
        ErrorCode.ARTIFACT_NOT_FOUND,
        ErrorCode.TAG_NOT_FOUND,
        ErrorCode.LISTING_NOT_FOUND,
        ErrorCode.FOLDER_NOT_FOUND,
        ErrorCode.NOT_ALLOWED
    })
    @GetMapping("/paths/{owner}/{name}")
    Page<FolderLevels.Child> list(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Parameter(description = "A folder, such as `docs/protocols`. Omit it for the top.")
                    @RequestParam(required = false)
                    @Nullable
                    String path,
            @Parameter(description = "The `next` cursor of the previous page.")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        return levels.list(
                scope.one(caller, ArtifactIds.of(owner, name)), Objects.requireNonNullElse(path, ""), after, limit);
    }

    @Operation(
            operationId = "putListing",
            summary = "Send the listing of a version",
            description = "For the owner and its writers. It replaces an earlier listing of the same tree."
                    + " docs/internals/search.md specifies the format and its limits.")
    @Fails({
        ErrorCode.VERSION_NOT_FOUND,
        ErrorCode.LISTING_NOT_FOUND,
        ErrorCode.NOT_ALLOWED,
        ErrorCode.NO_KEY,
        ErrorCode.UNKNOWN_PEER
    })
    @PutMapping("/listings/{owner}/{name}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void put(
            @PathVariable PeerName owner,
            @PathVariable String name,
            @Valid @RequestBody ListingRequest request,
            Caller caller) {
        ArtifactId id = ArtifactIds.of(owner, name);
        listings.put(caller, id, request.tree(), request.listing(), request.copyOf());
        indexes.catchUp(() -> scope.one(Caller.OPERATOR, id));
    }

    @Operation(
            operationId = "listMissingListings",
            summary = "List the listings that you could send",
            description =
                    "The tagged and previous versions without a listing, of one owner's artifacts that you may write."
                            + " A tagged version with a copy counts as one."
                            + " A change counts only if its checkpoint has no listing, and that is listed too.")
    @GetMapping("/missing-listings")
    Page<Listings.Missing> missing(
            @Parameter(description = "Omit it for your own artifacts.") @RequestParam(required = false) @Nullable
                    PeerName owner,
            @Parameter(description = "The `next` cursor of the previous page.")
                    @RequestParam(required = false)
                    @Nullable
                    String after,
            @RequestParam(defaultValue = "" + Page.DEFAULT_LIMIT) @Min(1) @Max(Page.MAX_LIMIT) int limit,
            Caller caller) {
        return listings.missing(caller, owner, after, limit);
    }
}
