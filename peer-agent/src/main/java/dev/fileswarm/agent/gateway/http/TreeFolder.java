package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder of a tree, which is listed, searched or sent as an archive. Only archives need more than the index. */
record TreeFolder(OpenTree tree, TreeEntry.Folder folder, Instant modified) {
    void send(Exchange exchange) throws AgentException, IOException, InterruptedException {
        Optional<String> format = exchange.format();
        if (format.isEmpty() || exchange.asksFor("json")) {
            ServedFolder.Children children = exchange.isPropfind() ? this::childrenWithNotes : this::children;
            new ServedFolder(tree.version(), modified, children, this::find).send(exchange);
        } else if (exchange.asksFor("tar")) {
            tree.sendTar(exchange, folder, modified);
        } else if (exchange.asksFor("zip")) {
            new ZipDownload(tree, folder, name(), modified).send(exchange);
        } else {
            throw new Refusal(400, "unknown format " + TreePaths.quote(format.get()), "use ?format=tar, zip or json");
        }
    }

    /** Matches only the path below this folder, so that a search tells nothing of the names above it. */
    Stream<Row> find(Search search) {
        return tree.index()
                .descendants(folder.path())
                .filter(entry -> search.matches(pathOf(entry)))
                .map(this::row)
                .filter(row -> !(row instanceof Row.Link));
    }

    private Stream<Row> children() {
        return tree.index().children(folder.path()).map(this::row);
    }

    private Stream<Row> childrenWithNotes() {
        return tree.index()
                .children(folder.path())
                .map(entry ->
                        LinkNote.of(tree, entry).map(note -> note.row(modified)).orElseGet(() -> row(entry)));
    }

    private Row row(TreeEntry entry) {
        String path = pathOf(entry);
        return switch (entry) {
            case TreeEntry.Folder _ -> new Row.Folder(path, "", modified);
            case TreeEntry.File file -> row(path, file);
            case TreeEntry.Link link ->
                tree.follow(link.path()).orElse(null) instanceof TreeEntry.File target
                        ? row(path, target)
                        : new Row.Link(path, link.target());
        };
    }

    private Row row(String path, TreeEntry.File file) {
        return new Row.File(path, path, file.sizeBytes(), file.content().root().toString(), modified);
    }

    private String pathOf(TreeEntry entry) {
        return TreePaths.relative(entry.path(), folder.path());
    }

    private String name() {
        String path = folder.path().isEmpty() ? tree.index().rootPath() : folder.path();
        return path.isEmpty() ? tree.version().name().toString() : TreePaths.name(path);
    }
}
