package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The text file that stands for a symbolic link to a folder, or to nothing, in a ZIP archive and in WebDAV. Neither can carry a link to
 * every system, and a copy of the folder could contain itself.
 *
 * @param path the link's path with a suffix, which is repeated while the tree has that path
 */
@NullMarked
record LinkNote(String path, String text) {
    private static final String SUFFIX = ".symlink.txt";

    /** Empty for any other entry, and for a link to a file. */
    static Optional<LinkNote> of(OpenTree tree, TreeEntry entry) {
        if (!(entry instanceof TreeEntry.Link link) || tree.follow(link.path()).orElse(null) instanceof TreeEntry.File)
            return Optional.empty();
        String path = link.path() + SUFFIX;
        while (tree.index().find(path).isPresent()) path += SUFFIX;
        return Optional.of(new LinkNote(
                path,
                TreePaths.quote(TreePaths.name(link.path())) + " is a symbolic link to "
                        + TreePaths.quote(link.target()) + ". To get the link itself, download the folder as tar.\n"));
    }

    /** The note at a path that the tree lacks. */
    static Optional<LinkNote> at(OpenTree tree, String path) {
        for (String link = path; link.endsWith(SUFFIX); ) {
            link = link.substring(0, link.length() - SUFFIX.length());
            Optional<LinkNote> note = tree.index()
                    .find(link)
                    .flatMap(entry -> of(tree, entry))
                    .filter(found -> found.path().equals(path));
            if (note.isPresent()) return note;
        }
        return Optional.empty();
    }

    ByteBuffer bytes() {
        return StandardCharsets.UTF_8.encode(text);
    }

    Row row(Instant modified) {
        return new Row.File(name(), name(), bytes().remaining(), hash(), modified);
    }

    void send(Exchange exchange, Instant modified) throws AgentException, IOException, InterruptedException {
        new ServedFile(name(), hash(), bytes().remaining(), modified, /* isResumable= */ true)
                .send(exchange, (offset, length, sink) -> sink.write(bytes().slice((int) offset, (int) length)));
    }

    private String name() {
        return TreePaths.name(path);
    }

    private String hash() {
        return Digest.sha256(text).toString();
    }
}
