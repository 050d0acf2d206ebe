package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.util.URIUtil;

/** Serves {@code /artifacts/OWNER/NAME/VERSION-or-TAG/PATH}, and a listing at each level above. */
public record ArtifactsRoute(ArtifactReader reader, ModificationTimes times) implements Route {
    static final String PREFIX = "artifacts";

    /** The shortest path that names a version, with placeholders. */
    private static final List<String> VERSION_PATH = List.of(PREFIX, "OWNER", "NAME", Reference.Tag.LATEST.name());

    private static final int MAX_LISTED_VERSIONS = 1_000;

    @Override
    public boolean handle(Exchange exchange) throws AgentException, IOException, InterruptedException {
        List<String> path = exchange.path();
        if (!path.getFirst().equals(PREFIX)) return false;
        switch (path.size()) {
            case 1 -> listOwners(exchange);
            case 2 -> listArtifacts(exchange, parse(() -> new PeerName(path.get(1))));
            case 3 -> listVersions(exchange, reference(path, Reference.Tag.LATEST.name()));
            default -> {
                Reference reference = reference(path, path.get(3));
                ArtifactVersion version = reader.resolve(reference, exchange.linkedTree());
                Instant modified = reference.selector() instanceof Reference.Tag tag
                        ? times.of(
                                String.join("/", PREFIX, version.owner(), version.name(), tag.name()), version.tree())
                        : version.time();
                try (OpenTree tree = reader.open(version, exchange.linkedTree())) {
                    sendWithinRoot(exchange, tree, path.subList(4, path.size()), modified);
                }
            }
        }
        return true;
    }

    /** Refuses {@code ?format=tar} on every path that is not in a version, whichever route it belongs to. */
    static void refuseTarOutsideVersions(Exchange exchange) throws Refusal {
        if (!asksForTar(exchange)) return;
        List<String> path = exchange.path();
        List<String> given = !path.isEmpty() && path.getFirst().equals(PREFIX) ? path : List.of();
        if (given.size() >= VERSION_PATH.size()) return;
        throw notAFolder(Stream.concat(given.stream(), VERSION_PATH.stream().skip(given.size()))
                .toList());
    }

    private static boolean asksForTar(Exchange exchange) {
        return exchange.query("format").filter("tar"::equals).isPresent();
    }

    private static Refusal notAFolder(List<String> suggested) {
        String folder = URIUtil.encodePath("/" + String.join("/", suggested) + "/");
        return new Refusal(
                400, "only a version or one of its folders can be sent as tar", "use " + folder + "?format=tar");
    }

    private void listOwners(Exchange exchange) throws AgentException, IOException {
        Stream<String> owners = reader.artifacts().list(null).stream()
                .map(artifact -> artifact.owner().value());
        Listing.send(exchange, "Artifacts", Listing.folders(owners.distinct().sorted()));
    }

    private void listArtifacts(Exchange exchange, PeerName owner) throws AgentException, IOException {
        List<ArtifactClient.Artifact> artifacts = reader.artifacts().list(owner);
        if (artifacts.isEmpty()) throw new Refusal(404, owner + " has no artifacts", "see /artifacts/");
        Listing.send(
                exchange,
                owner.value(),
                Listing.folders(
                        artifacts.stream().map(artifact -> artifact.name().value())));
    }

    private void listVersions(Exchange exchange, Reference artifact) throws AgentException, IOException {
        Stream<Listing.Row> tags = reader.artifacts().tags(artifact).stream()
                .map(tag -> Listing.Row.folder(tag.name(), "v" + tag.version()));
        Stream<Listing.Row> versions = reader.artifacts().versions(artifact, MAX_LISTED_VERSIONS).stream()
                .map(version -> Listing.Row.folder("v" + version.number(), Count.of(version.files(), "file")));
        Listing.send(exchange, artifact.toString(), Stream.concat(tags, versions));
    }

    /** Serves from a view of what a signed link grants, so that neither ".." nor a symbolic link leads out of it. */
    private static void sendWithinRoot(Exchange exchange, OpenTree whole, List<String> names, Instant modified)
            throws AgentException, IOException, InterruptedException {
        int depth = exchange.rootDepth();
        OpenTree view = whole.at(String.join("/", names.subList(0, depth)));
        int start = depth > 0 && view.index().isSingleFile() ? depth - 1 : depth; // a file keeps its name in its view
        sendEntry(exchange, view, String.join("/", names.subList(start, names.size())), modified);
    }

    private static void sendEntry(Exchange exchange, OpenTree tree, String path, Instant modified)
            throws AgentException, IOException, InterruptedException {
        TreeEntry entry = tree.follow(path).orElse(null);
        if (entry instanceof TreeEntry.File && asksForTar(exchange)) {
            throw notAFolder(exchange.path().subList(0, exchange.path().size() - 1));
        }
        if (entry instanceof TreeEntry.File file && !exchange.hasTrailingSlash()) {
            tree.send(exchange, file, modified);
        } else if (entry instanceof TreeEntry.Folder folder) {
            sendFolder(exchange, tree, folder, modified);
        } else {
            String missing = exchange.hasTrailingSlash() ? " has no folder " : " has no file ";
            throw ErrorCode.FILE_NOT_FOUND.exception(tree.version().reference() + missing + TreePaths.quote(path), "");
        }
    }

    private static void sendFolder(Exchange exchange, OpenTree tree, TreeEntry.Folder folder, Instant modified)
            throws AgentException, IOException, InterruptedException {
        Optional<String> format = exchange.query("format");
        if (format.isPresent()) {
            if (!format.get().equals("tar"))
                throw new Refusal(400, "unknown format " + TreePaths.quote(format.get()), "use ?format=tar");
            tree.sendTar(exchange, folder, modified);
            return;
        }
        Stream<Listing.Row> archive =
                Stream.of(new Listing.Row("Download this folder as one tar file", "?format=tar", ""));
        Stream<Listing.Row> children = tree.index().children(folder.path()).map(child -> row(tree, child));
        String title = Stream.of(tree.version().reference(), tree.index().rootPath(), folder.path())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
        Listing.send(exchange, title, Stream.concat(children, archive));
    }

    /** A link to a folder gets no hyperlink, because a recursive client would follow a cycle for ever. */
    private static Listing.Row row(OpenTree tree, TreeEntry entry) {
        String name = TreePaths.name(entry.path());
        return switch (entry) {
            case TreeEntry.Folder _ -> Listing.Row.folder(name, "");
            case TreeEntry.File file -> Listing.Row.file(name, file.sizeBytes());
            case TreeEntry.Link link ->
                tree.follow(link.path()).orElse(null) instanceof TreeEntry.File target
                        ? Listing.Row.file(name, target.sizeBytes())
                        : new Listing.Row(name + " -> " + link.target(), null, "");
        };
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
