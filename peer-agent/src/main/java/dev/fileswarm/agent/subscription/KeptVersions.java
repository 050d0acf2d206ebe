package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FetchOptions;
import dev.fileswarm.agent.service.FetchReport;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.service.FetchTarget;
import dev.fileswarm.agent.service.Subscription;
import dev.fileswarm.agent.service.TreeRequest;
import dev.fileswarm.agent.store.LeftFile;
import dev.fileswarm.agent.store.PlainFiles;
import dev.fileswarm.agent.subscription.FolderRecord.Condition;
import dev.fileswarm.agent.subscription.FolderRecord.Version;
import dev.fileswarm.agent.tree.TreeIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds versions to a subscribed folder and removes them. Not thread-safe. */
final class KeptVersions {
    private static final Logger log = LoggerFactory.getLogger(KeptVersions.class);

    /** Runs the parts of staging that wait for other peers. */
    interface Downloader {
        /**
         * Returns the result of the call.
         *
         * @throws CancellationException if the version is no longer wanted
         */
        <T> T run(Call<T> call) throws AgentException, IOException, InterruptedException;
    }

    /** A call that reports its progress, and ends when its thread is interrupted. */
    interface Call<T> {
        T make(AgentListener listener) throws AgentException, IOException, InterruptedException;
    }

    private final SubscribedFolder folder;
    private final Subscription subscription;
    private final TreeAccess trees;
    private final Consumer<String> notices;

    KeptVersions(SubscribedFolder folder, Subscription subscription, TreeAccess trees, Consumer<String> notices) {
        this.folder = folder;
        this.subscription = subscription;
        this.trees = trees;
        this.notices = notices;
    }

    /**
     * Makes sure that the version is whole on disk, and returns how many bytes that took on the network. Surplus versions are
     * deleted first only if there is no room otherwise, since the download can reuse their data.
     *
     * @param wanted the numbers of the versions that must stay
     */
    long stage(ArtifactVersion version, Set<Long> wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        discardUnfinished(wanted);
        try {
            return stage(version, downloader);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.DISK_FULL)
                    || folder.state().surplus(subscription.keep(), wanted).isEmpty()) throw e;
            prune(wanted);
            return stage(version, downloader);
        }
    }

    private long stage(ArtifactVersion wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        requireAllowedSize(wanted);
        Optional<Version> known = known(wanted);
        Version version = known.isPresent() ? known.get() : add(wanted, downloader);
        long wireBytes = 0;
        if (!isIntact(version)) {
            if (version.condition() == Condition.COMPLETE && Files.exists(folder.rootOf(version))) {
                notices.accept("checking and restoring the files of " + wanted.reference() + " in " + folder.path());
            }
            wireBytes = download(wanted, version, downloader).wireBytes();
        } else if (version.condition() == Condition.COMPLETE) {
            return 0;
        }
        seal(version);
        folder.save(folder.state().with(version.in(Condition.COMPLETE)));
        return wireBytes;
    }

    private void requireAllowedSize(ArtifactVersion wanted) throws AgentException {
        Long maxBytes = subscription.maxBytes();
        if (maxBytes == null || wanted.size() <= maxBytes) return;
        throw new AgentException(
                ErrorCode.TREE_TOO_LARGE,
                wanted.reference() + " has " + PlainFiles.size(wanted.size()) + ", and this machine accepts at most "
                        + PlainFiles.size(maxBytes),
                "raise --max-size on this machine");
    }

    /** Returns the entry of the version. Fails if something else has the name of its folder. */
    private Optional<Version> known(ArtifactVersion wanted) throws AgentException {
        Optional<Version> known = folder.state()
                .find(wanted.number())
                .filter(version -> version.tree().equals(wanted.tree()));
        Path path = folder.folderOf(wanted.number());
        boolean isOwn = known.isPresent() && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
        if (isOwn || !Files.exists(path, LinkOption.NOFOLLOW_LINKS)) return known;
        throw new AgentException(
                ErrorCode.FILE_EXISTS,
                path + " exists, and Fileswarm did not download " + wanted.reference() + " to it",
                "move it away");
    }

    private Version add(ArtifactVersion wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        Version version = new Version(wanted.number(), wanted.tree(), wanted.body(), null, Condition.INCOMPLETE);
        if (wanted.files() == 1) {
            Path indexFile = downloader.run(listener -> trees.indexes().fetch(wanted, FetchOptions.DEFAULT, listener));
            try (TreeIndex index = TreeIndex.open(indexFile)) {
                String file =
                        index.isSingleFile() ? index.files().iterator().next().path() : null;
                version = new Version(wanted.number(), wanted.tree(), wanted.body(), file, Condition.INCOMPLETE);
            }
        }
        folder.save(folder.state().with(version));
        return version;
    }

    private boolean isIntact(Version version) throws IOException {
        try (VersionFiles files = filesOf(version)) {
            return files != null && files.isIntact();
        }
    }

    private void seal(Version version) throws IOException {
        try (VersionFiles files = filesOf(version)) {
            if (files != null) files.seal();
        }
    }

    private @Nullable VersionFiles filesOf(Version version) throws IOException {
        return VersionFiles.open(trees.held(), folder, version).orElse(null);
    }

    private FetchReport download(ArtifactVersion wanted, Version version, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        FetchRequest request = request(wanted, version);
        Files.createDirectories(request.folderPath());
        try {
            return downloader.run(listener -> trees.jobs().fetch(request, listener));
        } catch (AgentException e) {
            if (e.is(ErrorCode.DISK_FULL)) discardPartialData(version); // the machine's own programs need the room
            throw e;
        }
    }

    /** Unchanged files are linked to those of the most recent version. Damaged files of an existing folder are replaced. */
    private FetchRequest request(ArtifactVersion wanted, Version version) throws IOException {
        Path root = folder.rootOf(version);
        Optional<Version> base = folder.state().versions().stream()
                .filter(other -> other.condition() == Condition.COMPLETE && other.number() != version.number())
                .filter(other -> Files.exists(folder.rootOf(other)))
                .findFirst();
        String basePath = base.map(other -> folder.rootOf(other).toString()).orElse(null);
        TreeRequest tree = TreeRequest.of(wanted, List.of(), List.of(), subscription.outsideLinks())
                .withHardLinks(new TreeRequest.HardLinks(basePath));
        FetchTarget target = new FetchTarget(
                Objects.requireNonNull(root.getParent()), root.getFileName().toString(), /* force= */ true);
        FetchRequest request = new FetchRequest.Tree(wanted.body(), tree, target, FetchOptions.DEFAULT);
        try (VersionFiles recorded = base.isEmpty() ? null : filesOf(base.get())) {
            return basePath == null || recorded != null ? request : request.withReuse(List.of(basePath));
        }
    }

    /** Deletes the unfinished downloads of all but the wanted versions. */
    void discardUnfinished(Set<Long> wanted) throws IOException {
        for (Version version : folder.state().versions()) {
            if (version.condition() == Condition.INCOMPLETE && !wanted.contains(version.number())) remove(version);
        }
    }

    /** Applies the retention rule. A version that cannot be removed is tried again next time. */
    void prune(Set<Long> wanted) {
        for (Version version : folder.state().surplus(subscription.keep(), wanted)) {
            try {
                remove(version);
            } catch (IOException e) {
                log.warn("cannot remove {}: {}", folder.folderOf(version.number()), e.toString());
            }
        }
    }

    private void remove(Version version) throws IOException {
        if (SubscribedFolder.linkedVersion(folder.path()).equals(Optional.of(version.number()))) return;
        discardPartialData(version);
        try (VersionFiles files = filesOf(version)) {
            if (files != null) files.delete();
        }
        Path path = folder.folderOf(version.number());
        if (!Files.isSymbolicLink(path)) trees.seeder().forget(folder.rootOf(version));
        if (VersionFiles.deleteIfEmpty(path)) {
            folder.save(folder.state().without(version.number()));
        } else if (version.condition() != Condition.REMNANT) {
            folder.save(folder.state().with(version.in(Condition.REMNANT)));
            notices.accept("kept " + path + ": it has files that Fileswarm cannot tell to be its own");
        }
    }

    private void discardPartialData(Version version) throws IOException {
        Path root = folder.rootOf(version);
        try {
            trees.jobs().cancel(List.of(root.toString()), /* delete= */ true);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.DOWNLOAD_NOT_FOUND)) throw new IOException(e.getMessage(), e);
        }
        LeftFile.ofTree(
                        Objects.requireNonNull(root.getParent()),
                        root.getFileName().toString(),
                        ContentId.parse(version.body()))
                .delete();
    }
}
