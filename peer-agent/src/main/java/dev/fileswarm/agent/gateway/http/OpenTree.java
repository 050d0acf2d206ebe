package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.download.ondemand.TreeBody;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.history.restore.SupersededFiles;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The tree of one version, open for the time of a request. */
public final class OpenTree implements AutoCloseable {
    /** As in Linux. */
    private static final int MAX_LINKS_FOLLOWED = 40;

    private final ArtifactVersion version;
    private final TreeIndex index;
    private final IndexCache.Lease lease;
    private final ContentReader.Retention cachedIndex;
    private final TreeBody body;
    private final SupersededFiles superseded;

    OpenTree(
            ArtifactVersion version,
            TreeIndex index,
            IndexCache.Lease lease,
            ContentReader.Retention cachedIndex,
            TreeBody body,
            SupersededFiles superseded) {
        this.version = version;
        this.index = index;
        this.lease = lease;
        this.cachedIndex = cachedIndex;
        this.body = body;
        this.superseded = superseded;
    }

    public ArtifactVersion version() {
        return version;
    }

    public TreeIndex index() {
        return index;
    }

    /** The same tree, of which only the file or folder at a path is visible. It needs no closing of its own. */
    OpenTree at(String path) throws AgentException {
        return new OpenTree(
                version, TreeProblems.viewAt(index, path, version.reference()), lease, cachedIndex, body, superseded);
    }

    /** Returns the file or folder at a path, following links as long as they stay inside the tree. The root's path is empty. */
    public Optional<TreeEntry> follow(String path) {
        Optional<TreeEntry> direct = index().find(path).filter(entry -> !(entry instanceof TreeEntry.Link));
        if (direct.isPresent()) return direct;
        Deque<String> names = new ArrayDeque<>(List.of(path.split("/", -1)));
        TreeEntry current = new TreeEntry.Folder("");
        int linksFollowed = 0;
        while (!names.isEmpty()) {
            String name = names.removeFirst();
            if (!(current instanceof TreeEntry.Folder)) return Optional.empty();
            if (name.isEmpty() || name.equals(".")) continue;
            if (name.equals("..")) {
                if (current.path().isEmpty()) return Optional.empty();
                current = new TreeEntry.Folder(TreePaths.parent(current.path()));
                continue;
            }
            Optional<TreeEntry> found = index().findTyped(TreePaths.child(current.path(), name));
            if (found.isEmpty()) return found;
            if (found.get() instanceof TreeEntry.Link link) {
                if (link.target().startsWith("/") || ++linksFollowed > MAX_LINKS_FOLLOWED) return Optional.empty();
                List.of(link.target().split("/", -1)).reversed().forEach(names::addFirst);
            } else {
                current = found.get();
            }
        }
        return Optional.of(current);
    }

    /** Answers with a file of this tree, honouring ranges and conditions. Headers that the route has set are kept, ETag included. */
    public void send(Exchange exchange, TreeEntry.File file, Instant modified)
            throws AgentException, IOException, InterruptedException {
        sendAs(TreePaths.name(exchange.path().getLast()), exchange, file, modified);
    }

    /** The same under a name that the request's path lacks. */
    void sendAs(String name, Exchange exchange, TreeEntry.File file, Instant modified)
            throws AgentException, IOException, InterruptedException {
        new ServedFile(name, file.content(), modified)
                .send(exchange, (offset, length, sink) -> copy(file.bodyOffset() + offset, length, sink));
    }

    /** Passes the bytes of a file of this tree to the sink, fetching them if necessary. */
    public void copy(TreeEntry.File file, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        copy(file.bodyOffset(), file.sizeBytes(), sink);
    }

    /** The same for a range of the body. */
    void copy(long offset, long lengthBytes, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (lengthBytes > 0) copy(List.of(new ByteSpan(offset, offset + lengthBytes)), sink);
    }

    /** The same for ascending ranges. What the agent no longer serves comes from its history, if that is allowed. */
    void copy(List<ByteSpan> spans, ContentReader.Sink sink) throws AgentException, IOException, InterruptedException {
        body.copy(spans, superseded::read, sink);
    }

    /** Answers with a folder of this tree as a tar archive. */
    void sendTar(Exchange exchange, TreeEntry.Folder folder, Instant modified)
            throws AgentException, IOException, InterruptedException {
        new TarDownload(version, index(), folder, modified).send(exchange, this);
    }

    @Override
    public void close() {
        cachedIndex.close();
        lease.close();
        superseded.close();
    }
}
