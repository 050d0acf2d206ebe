package dev.fileswarm.agent.mount;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.download.ondemand.TreeBody;
import dev.fileswarm.agent.download.ondemand.TreeReader;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.swarm.library.Library;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of one version that a mount shows. Paths are those below the mount point, whose own is empty. It stays open, and its index is
 * seeded, until each of its users has released it. Thread-safe.
 */
final class MountedVersion {
    private final ArtifactVersion version;
    private final TreeDownload download;
    private final TreeIndex index;
    private final TreeBody body;
    private final Runnable onClose;
    private final AtomicInteger users = new AtomicInteger(1);

    /** The folder of the tree that lies at the mount point. */
    private final String folder;

    /** Null unless the mount shows a single file, which it does in a folder. */
    private final TreeEntry.@Nullable File onlyFile;

    private final long files;
    private final long sizeBytes;

    private MountedVersion(
            MountRequest request, TreeDownload download, TreeIndex index, TreeReader reader, Runnable onClose)
            throws AgentException {
        this.version = request.version();
        this.download = download;
        this.index = index;
        this.onClose = onClose;
        TreeIndex view = TreeProblems.viewAt(index, request.root(), version.reference());
        TreeProblems.requireAcceptable(view, PathFilter.ALL, version.reference(), request.outsideLinks());
        TreeEntry top = (index.isSingleFile() ? index.ceiling("") : index.find(view.rootPath())).orElse(null);
        this.onlyFile = top instanceof TreeEntry.File file ? file : null;
        this.folder = onlyFile == null ? view.rootPath() : TreePaths.parent(onlyFile.path());
        this.body = reader.open(download, index);
        LongSummaryStatistics sizes = request.root().isEmpty()
                ? null
                : allFiles().mapToLong(TreeEntry.File::sizeBytes).summaryStatistics();
        this.files = sizes == null ? version.files() : sizes.getCount();
        this.sizeBytes = sizes == null ? version.size() : sizes.getSum();
    }

    /** Fetches the index if need be. The caller is the first user. */
    static MountedVersion open(MountRequest request, Mounts.Parts parts, TreeReader reader, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download =
                TreeDownload.of(request.version(), FetchOptions.givingUpAfter(FetchOptions.LOOKUP_TIMEOUT_SECONDS));
        TreeIndexes indexes = parts.reading().indexes();
        IndexCache.Lease lease;
        try {
            lease = indexes.open(download, listener);
        } catch (AgentException e) {
            throw download.explain(e);
        }
        List<MetadataSource> metadata = download.id().isChange()
                ? indexes.chains().checkpointOf(download.tree(), /* mayFetch= */ false)
                : List.of(new MetadataSource(download.id().index(), indexes.fileOf(download.tree())));
        Library.Registration seeded = parts.reading()
                .transfers()
                .library()
                .serveAll(metadata.stream()
                        .map(source -> source.provider(request.version().scope())
                                .in(request.version().artifact()))
                        .toList());
        Runnable close = () -> {
            seeded.close();
            lease.close();
        };
        try {
            return new MountedVersion(request, download, lease.index(), reader, close);
        } catch (AgentException | RuntimeException e) {
            close.run();
            throw e;
        }
    }

    ArtifactVersion version() {
        return version;
    }

    TreeRequest request() {
        return download.tree();
    }

    TreeBody body() {
        return body;
    }

    long files() {
        return files;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** The time of every file. It differs between versions, which tells the kernel to drop the pages of a changed file. */
    Instant time() {
        return version.time().plusNanos(version.number() % 1_000_000);
    }

    /** The entry has its path in the whole tree. */
    Optional<TreeEntry> find(String path) {
        if (path.isEmpty()) return Optional.of(new TreeEntry.Folder(folder));
        return index.find(TreePaths.child(folder, path)).filter(entry -> onlyFile == null || entry.equals(onlyFile));
    }

    Iterator<? extends TreeEntry> childrenOf(TreeEntry.Folder parent) {
        return (onlyFile == null ? index.children(parent.path()) : Stream.of(onlyFile)).iterator();
    }

    /** In the order of the index. */
    Stream<TreeEntry.File> allFiles() {
        if (onlyFile != null) return Stream.of(onlyFile);
        return index.descendants(folder)
                .filter(TreeEntry.File.class::isInstance)
                .map(TreeEntry.File.class::cast);
    }

    /** Adds a user. Only one that has it already may call this. */
    MountedVersion retain() {
        users.incrementAndGet();
        return this;
    }

    void release() {
        if (users.decrementAndGet() == 0) onClose.run();
    }
}
