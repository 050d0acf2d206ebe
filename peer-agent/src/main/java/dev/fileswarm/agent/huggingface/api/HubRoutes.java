package dev.fileswarm.agent.huggingface.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.ArtifactReader;
import dev.fileswarm.agent.gateway.http.Exchange;
import dev.fileswarm.agent.gateway.http.ModificationTimes;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.gateway.http.Route;
import dev.fileswarm.agent.huggingface.client.HubSource;
import dev.fileswarm.agent.huggingface.mirror.MirrorException;
import dev.fileswarm.agent.huggingface.mirror.Mirrors;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Answers the requests of the hub's clients. No answer mentions Xet, or a client would go past the gateway. Thread-safe. */
public final class HubRoutes implements Route {
    private static final int PAGE_ENTRIES = 1_000;

    /** A larger repository is described without its files, and clients then page through its tree. */
    private static final int MAX_SIBLINGS = 10_000;

    private static final String FORM = "application/x-www-form-urlencoded";

    private final Snapshots snapshots;
    private final ModificationTimes times;
    private final Misses misses = new Misses();

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Sibling(
            String rfilename,
            long size,
            String blobId,
            @Nullable SiblingLfs lfs) {
        static Sibling of(Listing.Entry file) {
            Listing.Lfs lfs = file.lfs();
            return new Sibling(
                    file.path(),
                    file.size(),
                    file.oid(),
                    lfs == null ? null : new SiblingLfs(lfs.oid(), lfs.size(), lfs.pointerSize()));
        }
    }

    private record SiblingLfs(String sha256, long size, long pointerSize) {}

    private record Ref(String name, String ref, String targetCommit) {}

    /**
     * Creates the routes.
     *
     * @param trusted the members whose imports are served under their hub names, in order of precedence
     */
    public HubRoutes(ArtifactReader reader, List<PeerName> trusted, Mirrors mirrors, ModificationTimes times) {
        this.times = times;
        this.snapshots = new Snapshots(reader, trusted, mirrors);
    }

    @Override
    public boolean handle(Exchange exchange) throws AgentException, IOException, InterruptedException {
        HubRequest request = HubRequest.parse(exchange.path()).orElse(null);
        if (request == null) return false;
        try {
            switch (request.operation()) {
                case OVERVIEW -> send(exchange, 200, overview(request));
                case INFO -> send(exchange, 200, info(request));
                case REFS -> sendRefs(exchange, request);
                case TREE -> sendTree(exchange, request);
                case PATHS -> sendPaths(exchange, request);
                case FILE -> sendFile(exchange, request);
            }
        } catch (AgentException e) {
            misses.answer(exchange, request, e);
        }
        return true;
    }

    /** The number of requests that could not be served, by reason. */
    public Map<String, Long> misses() {
        return misses.counts();
    }

    @Override
    public boolean takesPostedQuery(List<String> path) {
        return HubRequest.parse(path)
                .filter(request -> request.operation() == HubRequest.Operation.PATHS)
                .isPresent();
    }

    /** transformers asks for the tags without a revision even when it loads a commit, which may be all that was imported. */
    private Map<String, Object> overview(HubRequest request) throws AgentException, IOException, InterruptedException {
        try {
            return info(request);
        } catch (NotFoundException | MirrorException miss) {
            if (miss instanceof MirrorException failure && !failure.reason().isFinal()) throw miss;
            try (Snapshot snapshot = snapshots.openNewestImport(request)) {
                return metadata(request, snapshot.listing());
            } catch (NotFoundException _) {
                throw miss;
            }
        }
    }

    private Map<String, Object> info(HubRequest request) throws AgentException, IOException, InterruptedException {
        try (Snapshot snapshot = snapshots.open(request)) {
            Listing listing = snapshot.listing();
            Map<String, Object> info = metadata(request, listing);
            info.put("sha", snapshot.sha());
            info.putIfAbsent("lastModified", snapshot.time().toString());
            List<Listing.Entry> entries = listing.page("", /* isRecursive= */ true, "", MAX_SIBLINGS + 1);
            if (entries.size() <= MAX_SIBLINGS) info.put("siblings", siblings(entries));
            return info;
        }
    }

    private static Map<String, Object> metadata(HubRequest request, Listing listing) {
        Map<String, Object> info = listing.metadata();
        info.put("id", request.id());
        info.put("private", false);
        info.put("gated", false);
        info.putIfAbsent("tags", List.of());
        return info;
    }

    private static List<Sibling> siblings(List<Listing.Entry> entries) {
        return entries.stream()
                .filter(Listing.Entry::describesFile)
                .map(Sibling::of)
                .toList();
    }

    private void sendRefs(Exchange exchange, HubRequest request) throws AgentException, IOException {
        List<Ref> branches = new ArrayList<>();
        List<Ref> tags = new ArrayList<>();
        snapshots.refs(request).forEach((name, sha) -> {
            if (name.equals(HubSource.DEFAULT_BRANCH)) branches.add(new Ref(name, "refs/heads/" + name, sha));
            else tags.add(new Ref(name, "refs/tags/" + name, sha));
        });
        send(
                exchange,
                200,
                Map.of("branches", branches, "tags", tags, "converts", List.of(), "pullRequests", List.of()));
    }

    private void sendTree(Exchange exchange, HubRequest request)
            throws AgentException, IOException, InterruptedException {
        String folder = request.path();
        boolean isRecursive = exchange.query("recursive")
                .filter(value -> value.matches("(?i)true|1"))
                .isPresent();
        String after = exchange.query("cursor")
                .filter(path -> TreePaths.compare(path, folder) > 0)
                .orElse(folder);
        try (Snapshot snapshot = snapshots.open(request)) {
            Listing listing = snapshot.listing();
            if (!listing.hasFolder(folder)) throw snapshot.missingEntry(request);
            List<Listing.Entry> page = listing.page(folder, isRecursive, after, PAGE_ENTRIES + 1);
            if (page.size() > PAGE_ENTRIES) {
                page.removeLast();
                String next = treeUrl(exchange, request, snapshot) + "?recursive=" + isRecursive + "&cursor="
                        + Exchange.encode(page.getLast().path());
                exchange.setHeader("Link", "<" + next + ">; rel=\"next\"");
            }
            send(exchange, 200, page);
        }
    }

    /** Names the revision by its hash, so that all pages are of one version even if a tag moves meanwhile. */
    private static String treeUrl(Exchange exchange, HubRequest request, Snapshot snapshot) {
        List<String> segments = new ArrayList<>(List.of("api", request.type().plural()));
        segments.addAll(List.of(request.id().split("/", -1)));
        segments.addAll(List.of("tree", snapshot.sha()));
        if (!request.path().isEmpty()) segments.addAll(List.of(request.path().split("/", -1)));
        return segments.stream().map(Exchange::encode).collect(Collectors.joining("/", exchange.baseUrl() + "/", ""));
    }

    /** Describes those of the posted paths that exist. */
    private void sendPaths(Exchange exchange, HubRequest request)
            throws AgentException, IOException, InterruptedException {
        List<String> paths = postedPaths(exchange);
        try (Snapshot snapshot = snapshots.open(request)) {
            Listing listing = snapshot.listing();
            send(
                    exchange,
                    200,
                    paths.stream()
                            .distinct()
                            .flatMap(path -> listing.describe(path).stream())
                            .toList());
        }
    }

    /** The Python client posts a form, and those for Rust and JavaScript post JSON. */
    private static List<String> postedPaths(Exchange exchange) throws Refusal, IOException {
        String body = exchange.readBody();
        if (!body.stripLeading().startsWith("{")) {
            if (exchange.header("Content-Type").orElse(FORM).startsWith(FORM))
                return Exchange.formValues(body, "paths").toList();
            throw noPaths();
        }
        try {
            JsonNode paths = JsonMapper.shared().readTree(body).path("paths");
            List<JsonNode> values = paths.isArray() ? paths.valueStream().toList() : List.of(paths);
            if (!values.stream().allMatch(JsonNode::isString)) throw noPaths();
            return values.stream().map(JsonNode::stringValue).toList();
        } catch (JacksonException e) {
            throw noPaths();
        }
    }

    private static Refusal noPaths() {
        return new Refusal(
                400,
                "the body has no list of paths",
                "post a URL-encoded form, or JSON such as {\"paths\": [\"config.json\"]}");
    }

    private void sendFile(Exchange exchange, HubRequest request)
            throws AgentException, IOException, InterruptedException {
        try (Snapshot snapshot = snapshots.open(request)) {
            snapshot.sendFile(exchange, request, lastModified(request, snapshot));
        }
    }

    private Instant lastModified(HubRequest request, Snapshot snapshot) {
        if (HubSource.isCommit(request.revision())) return snapshot.time();
        String id = request.id().toLowerCase(Locale.ROOT);
        return times.of(String.join("/", request.type().plural(), id, request.revision()), snapshot.identity());
    }

    private static void send(Exchange exchange, int status, Object body) throws IOException {
        exchange.send(status, "application/json", JsonMapper.shared().writeValueAsString(body));
    }
}
