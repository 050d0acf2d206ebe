package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.content.tree.staging.FolderReuse;
import dev.fileswarm.agent.content.tree.staging.HardLinkPlan;
import dev.fileswarm.agent.content.tree.staging.KeptFiles;
import dev.fileswarm.agent.content.tree.staging.Preflight;
import dev.fileswarm.agent.content.tree.staging.Spare;
import dev.fileswarm.agent.content.tree.staging.UntouchedFiles;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.download.tree.TreePlan.Findings;
import dev.fileswarm.agent.download.tree.TreePlan.Match;
import dev.fileswarm.agent.download.tree.TreePlan.Selection;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.LeasedCopy;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.swarm.tree.reuse.ReuseMap;
import dev.fileswarm.agent.swarm.tree.reuse.ReuseSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Knows what this machine already has of a tree: at the target, in other trees that the agent holds, and in the paths of {@code --reuse}.
 * It changes no file of the target, so {@link TreeEstimates} uses it too.
 *
 * <p>{@link #examineTarget} compares the target with the version, and the other answers depend on its result. A working copy is compared
 * with its base too, which tells the user's edits from the version's changes. A target without a base must already agree with the version,
 * unless the request has {@code --force} or {@code --keep-both}. A subscription's new target may get hard links to its former version.
 *
 * <p>The copies that it draws on stay leased until it is closed. Not thread-safe.
 */
@NullMarked
final class TreeUpdate implements AutoCloseable {
    /** Fetches the version's cut list, if it has one that a peer holds. */
    interface CutListFetch {
        /** Returns the file. A list that is not needed now is only fetched to be passed on. */
        Optional<Path> fetch(boolean isNeeded) throws IOException, InterruptedException;
    }

    private final FetchRequest request;
    private final TreeDownload download;
    private final TreeIndex index;
    private final HeldTrees heldTrees;
    private final HashProgress progress;
    private final List<LeasedCopy> leases = new ArrayList<>();

    /** Null if the target is created as a whole, or was found equal without a record. */
    private @Nullable UpdatePlan plan;

    private final TargetWorkingCopy targetCopy;

    /** Null unless a new target shares files with the copy of another version. */
    private @Nullable HardLinkPlan links;

    private @Nullable FolderReuse reuse;
    private @Nullable LeasedCopy linkBase;
    private boolean isFoundEqual;

    TreeUpdate(FetchRequest request, TreeDownload download, TreeIndex whole, HeldTrees heldTrees, HashProgress progress)
            throws AgentException {
        this.request = request;
        this.index = download.viewOf(whole);
        this.download = download.within(index);
        this.heldTrees = heldTrees;
        this.progress = progress;
        this.targetCopy = new TargetWorkingCopy(request, download.tree(), index, heldTrees);
    }

    /** The view of the index that has the target as its root. */
    TreeIndex index() {
        return index;
    }

    /** The download, limited to that view. */
    TreeDownload download() {
        return download;
    }

    PathFilter filter() {
        return download.filter();
    }

    /** Whether the target gets every file of the version. */
    boolean isWhole() {
        return filter().selectsAll() && index.rootPath().isEmpty();
    }

    /** Compares an existing target with the tree, and fails if the download may not change it. Call this first. */
    Findings examineTarget(Restorer history) throws AgentException, IOException, InterruptedException {
        Path target = request.target();
        boolean force = request.destination().force();
        if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            planLinks();
            return new Findings(Match.OUTDATED, selection(), false);
        }
        boolean hasRightKind = ExistingTarget.hasKindOf(index, target);
        if (hasRightKind) Preflight.requireUnmerged(index, target);
        boolean isSubscribed = download.tree().hardLinks() != null;
        Optional<LeasedCopy> subscribed = hasRightKind && isSubscribed ? leaseSubscribed(target) : Optional.empty();
        BaseFiles former = hasRightKind && !isSubscribed
                ? targetCopy.openBase(history, progress)
                : subscribed.filter(this::hasSameKind).map(LeasedCopy::files).orElse(null);
        boolean keepsBoth = hasRightKind && request.destination().conflictLabel() != null;
        if (former == null && !force && !keepsBoth) {
            // An empty folder is filled file by file, so an interrupted run leaves a part of the tree in it.
            boolean mayLack = hasRightKind
                    && !index.isSingleFile()
                    && (Folders.isVacant(target) || request.left().exists());
            ExistingTarget.requireEqual(target, download, index, mayLack, progress);
            isFoundEqual = !mayLack;
            if (isFoundEqual) return new Findings(Match.FOUND_EQUAL, selection(), false);
        }
        if (!hasRightKind) {
            ExistingTarget.requireNoFolder(target);
            return new Findings(Match.OUTDATED, selection(), false);
        }
        plan = UpdatePlan.make(index, filter(), target, former, targetCopy.rules(), progress);
        targetCopy.requireNoConflict(plan);
        if (!plan.changesNothing()) return new Findings(Match.OUTDATED, selection(), false);
        boolean isRecorded = targetCopy.isCurrent()
                || subscribed
                        .filter(copy ->
                                copy.record().tree().equals(download.tree().id()))
                        .isPresent();
        return new Findings(plan.leavesDifferences() ? Match.EDITED : Match.EQUAL, selection(), isRecorded);
    }

    private Selection selection() {
        if (filter().selectsAll()) return Selection.ALL;
        if (download.tree().hardLinks() != null) return Selection.SUBSCRIBED_PART;
        return needed().filesOf(index).anyMatch(TreeEntry.File::isLarge)
                ? Selection.LARGE_FILES
                : Selection.SMALL_FILES;
    }

    private void planLinks() throws IOException {
        TreeRequest.HardLinks wanted = download.tree().hardLinks();
        if (wanted == null) return;
        // What an earlier run has staged is not known well enough.
        if (wanted.spare() != null
                && index.entryCount() >= Spare.MIN_ENTRIES
                && !request.left().exists()
                && new Volume(request.folderPath()).isLocal())
            reuse = new FolderReuse(
                    new Spare(Path.of(wanted.spare())), request.destination().umask());
        if (wanted.base() == null) return;
        Path base = Path.of(wanted.base());
        if (!Files.exists(base)) return;
        linkBase = leaseSubscribed(base).orElse(null);
        if (linkBase != null && hasSameKind(linkBase))
            links = HardLinkPlan.make(index, filter(), base, linkBase.files(), wanted.policy(), reuse);
    }

    private Optional<LeasedCopy> leaseSubscribed(Path root) throws IOException {
        Optional<LeasedCopy> found = heldTrees.subscribedAt(
                root, copy -> copy.artifact().equals(download.tree().artifact()));
        found.ifPresent(leases::add);
        return found;
    }

    private boolean hasSameKind(LeasedCopy copy) {
        return copy.index().isSingleFile() == index.isSingleFile();
    }

    TargetWorkingCopy targetCopy() {
        return targetCopy;
    }

    @Nullable
    UpdatePlan plan() {
        return plan;
    }

    @Nullable
    HardLinkPlan links() {
        return links;
    }

    @Nullable
    FolderReuse reuse() {
        return reuse;
    }

    UntouchedFiles untouched() {
        if (links != null) return links.untouched();
        return plan == null ? UntouchedFiles.none() : plan.untouched();
    }

    /** Selects the files that the target will have as the tree has them. */
    PathFilter needed() {
        return untouched().needed(filter());
    }

    /** Selects the files that have to be staged. */
    PathFilter written() {
        return untouched().written(filter());
    }

    /** The modes at the target, once the download has finished. See {@link UpdatePlan#modesAfter}. */
    Modes readModes(Modes earlier) throws IOException {
        if (plan != null) return plan.modesAfter(earlier);
        Modes.Builder found = new Modes.Builder();
        if (!index.isSingleFile()) found.add(index.rootPath(), FileStatus.of(request.target()));
        for (TreeEntry entry : filter().entriesOf(index)) {
            FileStatus.find(BodyRange.locate(index, request.target(), entry))
                    .ifPresent(status -> found.add(index.outerPath(entry.path()), status));
            // A new target has got one umask throughout.
            if (!isFoundEqual && entry instanceof TreeEntry.File) break;
        }
        return found.build(/* isTypical= */ true);
    }

    /**
     * Whether the target may now mix this version with another. An update of a whole working copy removes the former version's files, but
     * nothing says which files of any other folder were those. A subfolder may lie in a working copy that has yet another version.
     */
    boolean mayMixVersions() {
        FetchTarget destination = request.destination();
        return plan != null
                && download.tree().hardLinks() == null
                && (destination.force() || destination.conflictLabel() != null)
                && (!targetCopy.hasBase() || !index.rootPath().isEmpty());
    }

    /** Names the user's edits, once the download has finished. */
    void reportEdits(AgentListener listener) throws AgentException, InterruptedException {
        if (plan != null) targetCopy.report(plan, listener);
    }

    /** The same for the files that the user has added to a working copy. */
    void reportAdditions(AgentListener listener) throws AgentException, InterruptedException {
        if (plan != null) targetCopy.reportAdditions(filter(), listener);
    }

    /** Only a new target gets these notes, so that updates do not repeat them. */
    void reportUnstored(AgentListener listener) {
        if (plan != null) return;
        for (String note : UnstoredEntries.describe(filter().entriesOf(index), Platform.current()))
            listener.on(new AgentEvent.Note(note));
    }

    /** The files at the same path in the target, in the version that a subscription builds on, and in the paths of {@code --reuse}. */
    List<Path> similarTo(TreeEntry.File file) {
        TreeRequest.HardLinks subscribed = download.tree().hardLinks();
        Stream<Path> former =
                Stream.ofNullable(subscribed == null ? null : subscribed.base()).map(Path::of);
        return Stream.of(Stream.of(request.target()), former, request.options().reusePaths().stream())
                .flatMap(roots -> roots)
                .map(root ->
                        Files.isDirectory(root) && !index.isSingleFile() ? BodyRange.locate(index, root, file) : root)
                .filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private KeptFiles kept() {
        if (links != null) return links.kept();
        return plan == null ? KeptFiles.none(index, request.target()) : plan.kept();
    }

    /**
     * The map is valid until this object is closed.
     *
     * @param guessBase see {@link ReuseSearch#guessFrom}; empty for a map of certain data only
     */
    ReuseMap findLocalData(Optional<LeasedCopy> guessBase, CutListFetch cutList)
            throws IOException, InterruptedException {

        ReuseSearch search = new ReuseSearch(index, written(), kept(), progress);
        List<LeasedCopy> held = heldTrees.likeliestFor(
                download.tree().artifact(), download.tree().scope());
        leases.addAll(held);
        held.forEach(search::findEqualFilesIn);
        if (plan != null) {
            search.addCandidates(plan.replacedLargeFiles());
            search.searchPaths(plan.equalAddedFiles());
        } else if (linkBase != null) {
            search.addChangedFilesOf(linkBase);
        } else if (!held.isEmpty()
                && held.getFirst().record().artifact().equals(download.tree().artifact())) {
            search.addChangedFilesOf(held.getFirst());
        }
        search.searchPaths(request.options().reusePaths());
        if (filter().selectsAll())
            guessBase.ifPresent(search::guessFrom); // only whole chunks show where a guess is wrong
        return search.finish(cutList.fetch(search.needsCutList()).orElse(null));
    }

    @Override
    public void close() throws IOException {
        leases.forEach(LeasedCopy::close);
        targetCopy.close();
    }
}
