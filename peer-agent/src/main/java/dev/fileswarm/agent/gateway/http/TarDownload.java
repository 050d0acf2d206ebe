package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TarOutput;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import java.io.IOException;
import java.nio.channels.Channels;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A folder of a tree as a tar archive, with the entries that {@code fileswarm get -o -} would write. */
record TarDownload(ArtifactVersion version, TreeIndex index, TreeEntry.Folder folder, Instant modified) {
    void send(Exchange exchange, OpenTree tree) throws AgentException, IOException, InterruptedException {
        requireNoOutsideLink();
        // Weak, because the archive's entries get the time of the request.
        if (new Validators("W/\"" + version.tree() + "\"", modified).answerIfNotModified(exchange)) {
            exchange.sendHeaders();
            return;
        }
        exchange.setHeader("Content-Type", "application/x-tar");
        exchange.setDisposition("attachment", fileName());
        if (exchange.isHead()) {
            exchange.sendHeaders();
            return;
        }
        exchange.useChunkedEncoding();
        PathFilter ofFolder = folder.path().isEmpty()
                ? PathFilter.ALL
                : PathFilter.of(List.of(literalPattern(folder.path())), List.of());
        PathFilter filter = ofFolder.within(index);
        String topFolder = index.rootPath().isEmpty() ? version.name().toString() : TreePaths.name(index.rootPath());
        try {
            TarOutput tar = new TarOutput(index, filter, topFolder, exchange.body());
            tree.copy(filter.spansOf(index), Channels.newChannel(tar)::write);
            tar.finish();
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, version.reference());
        }
    }

    private void requireNoOutsideLink() throws Refusal {
        Optional<TreeEntry.Link> outside = index.firstOutsideLink();
        if (outside.isEmpty()) return;
        throw new Refusal(
                409,
                (index.rootPath().isEmpty() ? version.reference() : TreePaths.quote(index.rootPath()))
                        + " is not served as an archive: its link "
                        + TreePaths.quote(outside.get().path()) + " points outside it",
                "download its files one by one");
    }

    private String fileName() {
        String path = folder.path().isEmpty() ? index.rootPath() : folder.path();
        return version.name() + "-v" + version.number() + (path.isEmpty() ? "" : "-" + TreePaths.name(path)) + ".tar";
    }

    private static String literalPattern(String path) {
        return "/" + path.replaceAll("[\\\\*?\\[\\s]", "\\\\$0") + "/";
    }
}
