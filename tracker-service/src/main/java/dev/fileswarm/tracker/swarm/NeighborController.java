package dev.fileswarm.tracker.swarm;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.peer.Connectivity;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.peer.block.Blocks;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Fails;
import dev.fileswarm.tracker.shared.Caller;
import dev.fileswarm.tracker.swarm.FetcherController.FetcherView;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Tells a downloader about its site: which machines import the content, hold it, or download it too. */
@NullMarked
@Tag(name = "swarm")
@RestController
class NeighborController {
    private static final int IMPORTERS = 4;
    private static final int HOLDERS = 8;
    private static final int FETCHERS = 20;
    private static final int MAX_PEERS = 300;

    private final SiteDownloads downloads;
    private final Holders holders;
    private final Peers peers;
    private final Blocks blocks;
    private final Connectivity connectivity;

    NeighborController(
            SiteDownloads downloads, Holders holders, Peers peers, Blocks blocks, Connectivity connectivity) {
        this.downloads = downloads;
        this.holders = holders;
        this.peers = peers;
        this.blocks = blocks;
        this.connectivity = connectivity;
    }

    record NeighborsRequest(
            @Pattern(regexp = "^[0-9a-f]{1,16}$", message = "must be 1 to 16 hexadecimal digits in lower case")
            @Schema(description = "Identifies the wanted chunks. Omit it to take no part in dividing them.")
            @Nullable
            String selection,

            @NotNull @Min(0) @Max(Report.MAX_INTEGER) @Schema(description = "When the download started, since 1970.")
            Long startedAtMillis,

            @Size(max = MAX_PEERS) @Schema(description = "Names to look for in your site.") @Nullable
            List<@NotNull String> peers) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "Neighbors")
    record NeighborsView(
            @Schema(description = "Absent if you have no site; the lists are then empty.") @Nullable
            String site,

            @Schema(
                    requiredMode = REQUIRED,
                    description = "The site's earliest downloaders of your selection, in order.")
            List<String> importers,

            @Schema(requiredMode = REQUIRED, description = "Some holders in the site; none if others import for you.")
            List<FetcherView> holders,

            @Schema(
                    requiredMode = REQUIRED,
                    description = "A sample of the site's downloaders, with the other importers.")
            List<FetcherView> fetchers,

            @Schema(requiredMode = REQUIRED, description = "Those of the request's names that are online in the site.")
            List<String> peers) {}

    @Operation(
            operationId = "joinNeighbors",
            summary = "Join your site's downloaders of a content",
            description =
                    "The importers divide the chunks and fetch them from other sites; the rest of the site fetches"
                            + " from its neighbors. This tracker lists the caller for 30 seconds; repeat the request to stay"
                            + " listed. Requires a key (`no-key`).")
    @Fails({ErrorCode.NO_KEY, ErrorCode.NOT_ALLOWED, ErrorCode.UNKNOWN_PEER, ErrorCode.NAME_INVALID})
    @PostMapping("/api/v1/contents/{content}/neighbors")
    NeighborsView join(
            @Parameter(example = AnnouncementController.EXAMPLE_CONTENT) @PathVariable ContentId content,
            @Valid @RequestBody NeighborsRequest request,
            Caller caller) {
        PeerInfo self = peers.announcer(caller).info();
        List<PeerName> asked = Objects.requireNonNullElse(request.peers(), List.<String>of()).stream()
                .map(PeerName::new)
                .toList();
        String site = self.site();
        if (site == null) return new NeighborsView(null, List.of(), List.of(), List.of(), List.of());
        Sight sight = blocks.sightOf(caller);
        Predicate<PeerInfo> isInSite = peer -> site.equals(peer.site()) && !sight.isHidden(peer);
        Predicate<PeerInfo> isOther = peer -> !peer.name().equals(self.name());

        SiteDownloads.Group group = new SiteDownloads.Group(content, site, request.selection());
        List<PeerInfo> downloaders =
                online(downloads.join(group, self.name(), request.startedAtMillis()), isInSite.and(PeerInfo::serves));
        List<PeerInfo> importers = downloaders.stream()
                .limit(request.selection() == null ? 0 : IMPORTERS)
                .toList();
        boolean imports = importers.isEmpty() || !importers.stream().allMatch(isOther);
        Connectivity.View view = connectivity.seenBy(caller);
        return new NeighborsView(
                site,
                names(importers),
                views(
                        view,
                        imports ? holders.findAmong(content, isInSite.and(isOther), HOLDERS).stream() : Stream.empty()),
                views(
                        view,
                        Stream.concat(sample(downloaders), importers.stream())
                                .distinct()
                                .filter(isOther)),
                names(online(asked, isInSite)));
    }

    /** Keeps the order of the names. */
    private List<PeerInfo> online(List<PeerName> names, Predicate<PeerInfo> filter) {
        Map<PeerName, PeerInfo> online = peers.online(names.stream().distinct().toList());
        return names.stream()
                .flatMap(name -> Stream.ofNullable(online.get(name)))
                .filter(filter)
                .toList();
    }

    private static Stream<PeerInfo> sample(List<PeerInfo> all) {
        List<PeerInfo> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled);
        return shuffled.stream().limit(FETCHERS);
    }

    private static List<String> names(List<PeerInfo> some) {
        return some.stream().map(peer -> peer.name().value()).toList();
    }

    private static List<FetcherView> views(Connectivity.View view, Stream<PeerInfo> some) {
        return some.map(peer -> FetcherView.of(peer, view)).toList();
    }
}
