package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.artifact.VersionLookup;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.content.store.SparseFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.staging.HardLinkPolicy;
import dev.fileswarm.agent.fleet.subscription.folder.KeptVersions.Downloader;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Condition;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Version;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileInspector;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.KeptFileDamagedException;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.presence.Announcer;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the versions of a subscribed folder with the agent's downloads and with what it serves. Not thread-safe. */
public final class VersionStore {
    private static final Logger log = LoggerFactory.getLogger(VersionStore.class);

    /** A restoration waits only briefly for a source of one version, and then tries the next. */
    static final FetchOptions IMPATIENT = FetchOptions.givingUpAfter(3);

    private static final int MAX_LISTED_VERSIONS = 100;
    private static final int MAX_SOURCES = 6;

    /** Each pattern is matched against each path. For more files than this, all selected files are fetched. */
    private static final int MAX_PATTERNS = 500;

    private final SubscribedFolder folder;
    private final Subscription subscription;
    private final TreeAccess trees;
    private final VersionLookup lookup;
    private final ContentCheck contents;
    private final Inventory inventory;

    /** The version for which {@link #adoptPart} has found no source, so that one pass waits only once. */
    private long unadoptedNumber;

    public VersionStore(
            SubscribedFolder folder,
            Subscription subscription,
            TreeAccess trees,
            VersionLookup lookup,
            ContentCheck contents,
            Inventory inventory) {
        this.folder = folder;
        this.subscription = subscription;
        this.trees = trees;
        this.lookup = lookup;
        this.contents = contents;
        this.inventory = inventory;
    }

    public Inventory inventory() {
        return inventory;
    }

    @Nullable
    Umask umask() {
        return subscription.storage().umaskToApply();
    }

    Announcer.Deferral deferAnnouncements() {
        return trees.announcer().defer(System.nanoTime());
    }

    HardLinkPolicy hardLinkPolicy() {
        if (subscription.storage().noHardLinks()) return HardLinkPolicy.NONE;
        return subscription.archive() ? HardLinkPolicy.ALL : HardLinkPolicy.EXCEPT_ONNX;
    }

    /** Replaces the forbidden hard links of an intact version, such as those that other options have made, by copies. */
    void breakForbiddenLinks(VersionFiles files) throws IOException {
        Predicate<String> isForbidden = hardLinkPolicy().forbiddenIn(files.index());
        try (Modes.Unlocked unlocked = new Modes.Unlocked()) {
            for (TreeEntry entry : files.entries()) {
                if (!(entry instanceof TreeEntry.File file) || !isForbidden.test(file.path())) continue;
                Path path = files.locate(file);
                if (FileInspector.current().linkCount(path) <= 1) continue;
                unlocked.parentOf(path);
                replaceByCopy(path);
            }
        } catch (StoreException | FileSystemException e) {
            // The version may be in use and healthy, so a full disk must not fail it.
            log.warn("{} keeps hard links until the next check: {}", folder.path(), e.getMessage());
        }
    }

    private void replaceByCopy(Path file) throws IOException {
        Path copy = folder.scratch();
        Files.deleteIfExists(copy);
        DiskRoom.require(folder.path(), Files.size(file));
        try {
            SparseFiles.copy(file, copy);
            SteadyFile.sync(copy);
            Permissions.replaceKeeping(copy, file);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /**
     * Moves the files that the next version lacks to history, if a watch has pushed either. Call it before the version is deleted. A failure
     * costs only those files.
     */
    void giveToHistory(Version pruned) throws InterruptedException {
        Version next = folder.state().versions().stream()
                .filter(other -> other.condition() == Condition.COMPLETE && other.number() != pruned.number())
                .min(Comparator.comparing((Version other) -> other.number() < pruned.number())
                        .thenComparingLong(other -> Math.abs(other.number() - pruned.number())))
                .orElse(null);
        ArtifactVersion signed = inventory.signedOf(folder, pruned).orElse(null);
        if (next == null || signed == null || subscription.archive()) return;
        if (Stream.concat(Stream.of(signed), inventory.signedOf(folder, next).stream())
                .noneMatch(version -> version.attributes().containsKey(TreeRequest.WATCH_ATTRIBUTE))) return;

        try (VersionFiles files = filesOf(pruned);
                VersionFiles following = filesOf(next);
                Modes.Unlocked unlocked = new Modes.Unlocked()) {
            if (files == null || following == null) return;
            Map<EntryPair, Path> leaving = files.supersededBy(following);
            for (Path file : leaving.values()) unlocked.parentOf(file);
            trees.history().keepPruned(signed, pruned.part() == null, files.indexFile(), folder.path(), leaving);
            // History has changed their modes, so they would pass for edited files.
            for (Path file : leaving.values()) Disk.current().delete(file);
        } catch (IOException e) {
            log.warn("history does not get the files of {}: {}", signed.reference(), e.toString());
        }
    }

    /** Deletes the unchanged files of a version and then its metadata, whichever home has downloaded it. */
    void deleteFiles(Version version) throws IOException, InterruptedException {
        VersionFiles recorded = filesOf(version);
        try (VersionFiles files = recorded != null ? recorded : inventory.inheritedFilesOf(folder, version)) {
            if (files != null && version.condition() == Condition.COMPLETE) refillSpare(version);
            folder.spare().forget(folder.folderOf(version.number()));
            if (files == null) return;
            files.delete();
        }
        VersionMetadata.of(folder.path(), version.number()).delete();
    }

    private void refillSpare(Version pruned) throws IOException {
        Optional<Long> live = SubscribedFolder.linkedVersion(folder.path());
        if (live.isPresent() && inventory.keepsSpare())
            folder.spare().refill(folder.folderOf(pruned.number()), folder.folderOf(live.get()));
    }

    /** Returns null if the version is missing, or the agent has no record of it. */
    @Nullable
    VersionFiles filesOf(Version version) throws IOException {
        return VersionFiles.recorded(trees.held(), folder, version, contents);
    }

    /** The files of a version that is on disk, with or without a record. */
    VersionFiles filesOf(ArtifactVersion wanted, Version version, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        VersionFiles recorded = filesOf(version);
        return recorded != null ? recorded : unrecordedFilesOf(wanted, version, downloader);
    }

    /** For a version that is on disk without a record. */
    VersionFiles unrecordedFilesOf(ArtifactVersion wanted, Version version, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        return VersionFiles.unrecorded(
                indexOf(wanted, downloader.options(), downloader), version.paths(), folder.rootOf(version), contents);
    }

    /** Fetches the index of a version, and returns its file. */
    Path indexOf(ArtifactVersion version, FetchOptions options, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        return downloader.run(listener -> trees.indexes().fetch(version, options, listener));
    }

    /** Unchanged files are linked to those of the most recent version. What differs in an existing folder is replaced. */
    FetchReport download(ArtifactVersion wanted, Version version, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        inventory.adoptBeforeDownload(folder);
        Optional<Version> base = baseFor(version);
        if (base.isEmpty()) return download(wanted, version, base, downloader);
        if (folder.spare().knows(folder.rootOf(base.get()))) {
            try {
                return download(wanted, version, base, downloader);
            } catch (KeptFileDamagedException e) {
                log.info("{} is staged again, after examining every file: {}", wanted.reference(), e.getMessage());
                folder.spare().forget(folder.rootOf(base.get()));
            }
        }
        try {
            return download(wanted, version, base, downloader);
        } catch (KeptFileDamagedException e) {
            // A linked file may be damaged under its recorded size and mtime. Copies are verified.
            log.warn("{} is staged without hard links: {}", wanted.reference(), e.getMessage());
            return download(wanted, version, Optional.empty(), downloader);
        }
    }

    /** The version whose files a download links. */
    Optional<Version> baseFor(Version version) {
        return folder.state().versions().stream()
                .filter(other -> other.condition() == Condition.COMPLETE && other.number() != version.number())
                .filter(other -> Files.exists(folder.rootOf(other)))
                .findFirst();
    }

    private FetchReport download(ArtifactVersion wanted, Version version, Optional<Version> base, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        String basePath = base.map(other -> folder.rootOf(other).toString()).orElse(null);
        TreeRequest tree = tree(wanted, version.paths())
                .withHardLinks(new TreeRequest.HardLinks(
                        basePath,
                        hardLinkPolicy(),
                        inventory.keepsSpare() ? folder.spare().path().toString() : null));
        FetchRequest request = request(wanted, tree, folder.rootOf(version), downloader.options());
        try (VersionFiles recorded = base.isEmpty() ? null : filesOf(base.get())) {
            if (basePath != null && recorded == null) request = request.withReuse(List.of(basePath));
        }
        try {
            return fetch(request.withReuse(unfinishedSourcesFor(wanted)), downloader);
        } catch (AgentException e) {
            if (e.is(ErrorCode.DISK_FULL)) discardPartialData(version); // the machine's own programs need the room
            throw e;
        }
    }

    /** Serves a part that is intact on disk. That takes the hashes of the version's chunks, so it stays unserved without a source. */
    void adoptPart(ArtifactVersion wanted, Version version, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        if (version.number() == unadoptedNumber) return;
        TreeRequest tree = tree(wanted, version.paths()).withHardLinks(TreeRequest.HardLinks.WITHOUT_BASE);
        try {
            fetch(request(wanted, tree, folder.rootOf(version), IMPATIENT), downloader);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NO_SOURCE)) throw e;
            unadoptedNumber = version.number();
            log.info("{} is not served: {}", folder.rootOf(version), e.getMessage());
            discardPartialData(version);
        }
    }

    /** Stops serving what earlier patterns have selected of a version. */
    void forgetOtherParts(Version version) {
        trees.seeder().forget(folder.rootOf(version), copy -> !VersionFiles.describes(copy, version));
    }

    private List<String> unfinishedSourcesFor(ArtifactVersion wanted) throws IOException {
        List<String> paths = new ArrayList<>();
        for (Version other : folder.state().versions()) {
            if (other.condition() == Condition.INCOMPLETE && other.number() != wanted.number())
                partialData(folder, other).asSourceFor(wanted.scope()).ifPresent(path -> paths.add(path.toString()));
        }
        return paths;
    }

    /** The versions that may have files of this one: itself, then the nearest of which a whole copy is online. */
    List<ArtifactVersion> sourcesFor(Version version) throws IOException {
        try {
            return lookup.versions(folder.state().artifact().latest(), MAX_LISTED_VERSIONS).stream()
                    .filter(other -> other.number() == version.number() || !Objects.equals(other.completeCopies(), 0))
                    .filter(other -> version.part() != null
                            || subscription.storage().maxBytes() == null
                            || other.size() <= subscription.storage().maxBytes())
                    .sorted(Comparator.comparingLong(other -> Math.abs(other.number() - version.number())))
                    .limit(MAX_SOURCES)
                    .toList();
        } catch (AgentException e) {
            log.info("cannot list the versions of {}: {}", folder.state().artifact(), e.getMessage());
            return List.of();
        }
    }

    /** Downloads some files of a version to a private folder, where they stay until {@link #discardPart}. */
    VersionFiles downloadPart(ArtifactVersion source, List<String> paths, PathSelection selected, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        PathSelection patterns = paths.size() > MAX_PATTERNS || source.files() == 1
                ? selected
                : new PathSelection(
                        paths.stream()
                                .map(path -> "/" + path.replaceAll("[\\\\*?\\[]", "\\\\$0"))
                                .toList(),
                        List.of());
        fetch(
                request(
                        source,
                        tree(source, patterns).withHardLinks(TreeRequest.HardLinks.WITHOUT_BASE),
                        part(),
                        IMPATIENT),
                downloader);
        return VersionFiles.unrecorded(indexOf(source, IMPATIENT, downloader), patterns, part(), contents);
    }

    void discardPart() throws IOException {
        if (!Files.exists(folder.restoring())) return;
        cancel(trees, part(), /* delete= */ true);
        trees.seeder().forget(part());
        Folders.deleteRecursively(folder.restoring());
    }

    private Path part() {
        return folder.restoring().resolve("files");
    }

    private TreeRequest tree(ArtifactVersion version, PathSelection paths) {
        return TreeRequest.of(
                version,
                paths.include(),
                paths.exclude(),
                subscription.storage().outsideLinks());
    }

    private FetchRequest request(ArtifactVersion version, TreeRequest tree, Path root, FetchOptions options) {
        FetchTarget target = new FetchTarget(
                Objects.requireNonNull(root.getParent()).toString(),
                root.getFileName().toString(),
                /* force= */ true,
                umask(),
                null);
        boolean isLoadedNext =
                subscription.attachable() || subscription.workload().judgesSwitches();
        return new FetchRequest.Tree(
                version.body().toString(), tree, isLoadedNext ? target.keptCached() : target, options);
    }

    private FetchReport fetch(FetchRequest request, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        // Without its record, the download would later count as the user's files.
        if (folder.isWiped()) throw new IOException(folder.path() + " has lost its state");
        Umask.createFolders(request.folderPath(), request.destination().umask());
        return downloader.run(listener -> trees.jobs().start(request, listener).await());
    }

    /** Ends the download of a version, and returns whether it has left any data. */
    boolean stopDownload(Version version) throws IOException {
        cancel(trees, folder.rootOf(version), /* delete= */ false);
        return partialData(folder, version).exists();
    }

    void discardPartialData(Version version) throws IOException {
        discardPartialData(trees, folder, version);
    }

    static void discardPartialData(TreeAccess trees, SubscribedFolder folder, Version version) throws IOException {
        cancel(trees, folder.rootOf(version), /* delete= */ true);
        partialData(folder, version).delete();
    }

    private static LeftFile partialData(SubscribedFolder folder, Version version) throws IOException {
        Path root = folder.rootOf(version);
        return LeftFile.ofTree(
                Objects.requireNonNull(root.getParent()),
                root.getFileName().toString(),
                new ScopedContent(version.body(), Scope.ofStored(version.scopeId())));
    }

    private static void cancel(TreeAccess trees, Path root, boolean delete) throws IOException {
        try {
            trees.jobs().cancel(List.of(root.toString()), delete);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.DOWNLOAD_NOT_FOUND)) throw new IOException(e.getMessage(), e);
        }
    }

    void stopServing(Version version) {
        if (!Files.isSymbolicLink(folder.folderOf(version.number())))
            trees.seeder().forget(folder.rootOf(version));
    }
}
