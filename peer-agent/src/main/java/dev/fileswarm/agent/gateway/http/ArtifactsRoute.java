package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.ListingClient;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.util.URIUtil;
import org.jspecify.annotations.Nullable;

/** Serves {@code /artifacts/OWNER/NAME/VERSION-or-TAG/PATH}, and a listing at each level above. */
public record ArtifactsRoute(ArtifactReader reader, ListingClient listings, ModificationTimes times)
        implements FolderRoute {
    static final String PREFIX = "artifacts";

    /** The shortest path that names a version, with placeholders. */
    static final List<String> VERSION_PATH = List.of(PREFIX, "OWNER", "NAME", Reference.Tag.LATEST.name());

    private static final int MAX_LISTED_VERSIONS = 1_000;

    /** More than a search shows, because some may be in artifacts that the gateway hides. */
    private static final int MAX_TRACKER_MATCHES = 4 * Search.MAX_MATCHES;

    @Override
    public String prefix() {
        return PREFIX;
    }

    @Override
    public boolean handle(Exchange exchange) throws AgentException, IOException, InterruptedException {
        List<String> path = exchange.path();
        if (!path.getFirst().equals(PREFIX)) return false;
        switch (path.size()) {
            case 1 -> new ServedFolder(this::owners, this::find).send(exchange);
            case 2 -> listArtifacts(exchange, parse(() -> new PeerName(path.get(1))));
            case 3 -> listVersions(exchange, reference(path, Reference.Tag.LATEST.name()));
            default -> {
                Reference reference = reference(path, path.get(3));
                ArtifactVersion version = reader.resolve(reference, exchange.link());
                Instant modified = reference.selector() instanceof Reference.Tag tag
                        ? times.of(
                                PREFIX + "/" + version.artifact() + "/" + tag,
                                version.tree().toString())
                        : version.time();
                try (OpenTree tree = reader.open(version, exchange.link())) {
                    sendWithinRoot(exchange, tree, path.subList(4, path.size()), modified);
                }
            }
        }
        return true;
    }

    /** Refuses {@code ?format=tar} on every path that is not in a version, whichever route it belongs to. */
    static void refuseTarOutsideVersions(Exchange exchange) throws Refusal {
        if (!exchange.asksFor("tar")) return;
        List<String> path = exchange.path();
        List<String> given = !path.isEmpty() && path.getFirst().equals(PREFIX) ? path : List.of();
        if (given.size() >= VERSION_PATH.size()) return;
        throw notAFolder(Stream.concat(given.stream(), VERSION_PATH.stream().skip(given.size()))
                .toList());
    }

    private static Refusal notAFolder(List<String> suggested) {
        String folder = URIUtil.encodePath("/" + String.join("/", suggested) + "/");
        return new Refusal(
                400, "only a version or one of its folders can be sent as tar", "use " + folder + "?format=tar");
    }

    private Stream<Row> owners() throws AgentException {
        return reader.artifacts().list(null).stream()
                .map(artifact -> artifact.owner().value())
                .distinct()
                .sorted()
                .map(Row.Folder::new);
    }

    private void listArtifacts(Exchange exchange, PeerName owner)
            throws AgentException, IOException, InterruptedException {
        List<ArtifactClient.Artifact> artifacts = reader.artifacts().list(owner);
        if (artifacts.isEmpty()) throw new Refusal(404, owner + " has no artifacts", "see /artifacts/");
        Stream<Row> names = artifacts.stream()
                .map(artifact -> new Row.Folder(artifact.name().value()));
        new ServedFolder(() -> names, search -> findAmong(artifacts, owner, search)).send(exchange);
    }

    private void listVersions(Exchange exchange, Reference artifact)
            throws AgentException, IOException, InterruptedException {
        Stream<Row> tags = reader.artifacts().tags(artifact).stream()
                .map(tag -> new Row.Folder(tag.name(), "v" + tag.version(), null));
        ServedFolder.OrderedChildren newestFirst = () -> Stream.concat(tags, versions(artifact));
        new ServedFolder(newestFirst, search -> findIn(artifact, search)).send(exchange);
    }

    private Stream<Row> versions(Reference artifact) throws AgentException, IOException {
        return reader.artifacts().versions(artifact, MAX_LISTED_VERSIONS).stream()
                .map(version ->
                        new Row.Folder("v" + version.number(), Count.of(version.files(), "file"), version.time()));
    }

    @Override
    public Stream<Row> find(Search search) throws AgentException, IOException {
        return findAmong(reader.artifacts().list(null), null, search);
    }

    private Stream<Row> findIn(Reference reference, Search search)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = reader.resolve(reference);
        try (OpenTree tree = reader.open(version)) {
            TreeFolder root = new TreeFolder(tree, new TreeEntry.Folder(""), version.time());
            return search.select(root.find(search)).map(row -> row.under("v" + version.number()));
        }
    }

    /** Finds artifacts by name, and files in them. The paths start below the owner, if one is given. */
    private Stream<Row> findAmong(List<ArtifactClient.Artifact> served, @Nullable PeerName owner, Search search)
            throws AgentException, IOException {
        Map<ArtifactId, List<FoundPaths.Item>> files = askTracker(owner, search).stream()
                .collect(Collectors.groupingBy(
                        item -> new ArtifactId(new PeerName(item.owner()), new ArtifactName(item.name()))));
        List<Row> rows = new ArrayList<>();
        for (ArtifactClient.Artifact artifact : served) {
            ArtifactId id = new ArtifactId(artifact.owner(), artifact.name());
            String folder = owner == null ? id.toString() : artifact.name().value();
            if (search.matches(folder)) rows.add(new Row.Folder(folder));
            for (FoundPaths.Item file : files.getOrDefault(id, List.of())) {
                if (!isServed(id.at(new Reference.Version(file.version())))) break;
                String path = folder + "/v" + file.version() + "/" + file.path();
                rows.add(new Row.File(path, path, file.size(), null, null));
            }
        }
        return rows.stream();
    }

    /** The tracker answers with all that this machine may read, so neither its matches nor their number may reach a client unfiltered. */
    private List<FoundPaths.Item> askTracker(@Nullable PeerName owner, Search search) throws AgentException {
        if (search.query().codePoints().noneMatch(Character::isLetterOrDigit)) return List.of();
        OfferFilter filter = new OfferFilter(search.query(), null, owner, null, null, null).withGlobAsExtension();
        FoundPaths found = TrackerProblems.explaining(() -> listings.search(filter, MAX_TRACKER_MATCHES));
        if (found.unsearched() > 0) search.markIncomplete();
        return found.items();
    }

    /** A version can be private although its artifact no longer is. */
    private boolean isServed(Reference version) throws AgentException, IOException {
        try {
            reader.resolve(version);
            return true;
        } catch (AgentException e) {
            if (ServedArtifacts.isOutage(e)) throw e;
            return false;
        }
    }

    /** Serves from a view of what a link grants, so that neither ".." nor a symbolic link leads out of it. */
    private static void sendWithinRoot(Exchange exchange, OpenTree whole, List<String> names, Instant modified)
            throws AgentException, IOException, InterruptedException {
        int depth = exchange.rootDepth();
        String root = String.join("/", names.subList(0, depth));
        GuestLinkRecord link = exchange.link();
        if (link != null && depth > 0) requireSubject(link, whole, root);
        OpenTree view = whole.at(root);
        if (names.isEmpty() && view.index().isSingleFile() && wantsLinkedFile(exchange)) {
            TreeEntry.File file = view.index().files().iterator().next();
            view.sendAs(file.path(), exchange, file, modified);
            return;
        }
        int start = depth > 0 && view.index().isSingleFile() ? depth - 1 : depth; // a file keeps its name in its view
        sendEntry(exchange, view, String.join("/", names.subList(start, names.size())), modified);
    }

    /** A later version may lack what a link was made for, or have another kind of entry there. A guest is told neither. */
    private static void requireSubject(GuestLinkRecord link, OpenTree whole, String root) throws Refusal {
        if (whole.index()
                .at(root)
                .filter(view -> view.isSingleFile() != link.opensFolder())
                .isEmpty()) throw GuestLinks.noLongerShared();
    }

    /** The link to a version of one file ends with a slash. It stays a folder for queries, WebDAV and rclone, which parses the page. */
    private static boolean wantsLinkedFile(Exchange exchange) throws Refusal {
        return exchange.isBelowLink()
                && !exchange.isPropfind()
                && exchange.format().isEmpty()
                && exchange.query("q").isEmpty()
                && !exchange.header("User-Agent").orElse("").startsWith("rclone/");
    }

    private static void sendEntry(Exchange exchange, OpenTree tree, String path, Instant modified)
            throws AgentException, IOException, InterruptedException {
        TreeEntry entry = tree.follow(path).orElse(null);
        Optional<LinkNote> note = entry == null ? LinkNote.at(tree, path) : Optional.empty();
        if (entry instanceof TreeEntry.File && exchange.asksFor("tar")) {
            throw notAFolder(exchange.path().subList(0, exchange.path().size() - 1));
        }
        if (entry instanceof TreeEntry.File file && !exchange.hasTrailingSlash()) {
            tree.send(exchange, file, modified);
        } else if (entry instanceof TreeEntry.Folder folder) {
            new TreeFolder(tree, folder, modified).send(exchange);
        } else if (note.isPresent() && !exchange.hasTrailingSlash()) {
            note.get().send(exchange, modified);
        } else {
            String missing = exchange.hasTrailingSlash() ? " has no folder " : " has no file ";
            throw ErrorCode.FILE_NOT_FOUND.exception(tree.version().reference() + missing + TreePaths.quote(path), "");
        }
    }

    private static Reference reference(List<String> path, String selector) throws AgentException {
        return parse(() ->
                Reference.parse(new PeerName(path.get(1)) + "/" + new ArtifactName(path.get(2)) + ":" + selector));
    }

    private static <T> T parse(Supplier<T> parser) throws AgentException {
        return UserInput.parse(
                parser,
                ErrorCode.BAD_REFERENCE,
                "use /artifacts/OWNER/NAME/VERSION/PATH, such as /artifacts/anna/model/latest/config.json");
    }
}
