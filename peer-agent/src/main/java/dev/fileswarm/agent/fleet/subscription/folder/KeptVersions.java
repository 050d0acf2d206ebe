package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Condition;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord.Version;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus.Leftover;
import dev.fileswarm.agent.tracker.presence.Announcer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds versions to a subscribed folder, and keeps them whole. Not thread-safe. */
public final class KeptVersions {
    /** Runs the parts of staging that wait for other peers. */
    public interface Downloader {
        /** Says how long to wait for a source. */
        FetchOptions options();

        /**
         * Returns the result of the task.
         *
         * @throws CancellationException if the version is no longer wanted
         */
        <T> T run(FetchHandle.Task<T> task) throws AgentException, IOException, InterruptedException;
    }

    private final SubscribedFolder folder;
    private final Subscription subscription;
    private final VersionStore store;
    private final Retention retention;
    private final Activity activity;
    private final Consumer<Advice> notices;

    private long lastSealed;
    private boolean wasSealedWhole;
    private Announcer.Deferral deferral = () -> {};

    public KeptVersions(
            SubscribedFolder folder,
            Subscription subscription,
            VersionStore store,
            VersionsInUse inUse,
            Activity activity,
            Consumer<Advice> notices) {
        this.folder = folder;
        this.subscription = subscription;
        this.store = store;
        this.retention = new Retention(
                folder, subscription.archive() ? 0 : subscription.storage().keep(), store, inUse);
        this.activity = activity;
        this.notices = notices;
    }

    public Retention retention() {
        return retention;
    }

    /** Whether a switch waits for no hook, check or consumer. */
    public boolean switchesAtOnce() {
        return !subscription.judgesSwitches() && !subscription.attachable();
    }

    /** Lets the tracker hear what {@link #stage} has held back. */
    public void announce() {
        deferral.close();
        deferral = () -> {};
    }

    /** Applies the retention rule, serves the versions that stay, and returns what it had to leave. */
    public List<Leftover> prune(Set<Long> wanted) throws IOException, InterruptedException {
        List<Leftover> leftovers = retention.prune(wanted);
        announce();
        store.inventory().reconcile(folder);
        return leftovers;
    }

    /**
     * Makes a version that is not live whole on disk, and returns what no source has. Surplus versions are deleted first only if
     * there is no room otherwise, since the download can reuse their data.
     *
     * @param wanted the numbers of the versions that must stay
     */
    public Changes stage(ArtifactVersion version, Set<Long> wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        if (folder.state().versions().stream().anyMatch(kept -> kept.condition() == Condition.COMPLETE))
            deferral = store.deferAnnouncements();
        try {
            return stageMakingRoom(version, wanted, downloader);
        } finally {
            // A version that is about to be pruned leaves in the same announcement.
            boolean prunesNext = !subscription.archive()
                    && switchesAtOnce()
                    && folder.state().versions().size() > subscription.storage().keep();
            if (!prunesNext) announce();
        }
    }

    private Changes stageMakingRoom(ArtifactVersion version, Set<Long> wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        retention.stopUnfinished(wanted);
        try {
            Changes left = stage(version, downloader);
            retention.discardUnfinished(wanted);
            return left;
        } catch (AgentException | StoreException e) {
            if (!DiskProblems.is(e, ErrorCode.DISK_FULL) || !retention.hasSurplus(wanted)) throw e;
            retention.prune(wanted);
            return stage(version, downloader);
        }
    }

    private Changes stage(ArtifactVersion wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {

        if (!subscription.archive()) SubscribedFolder.requireSymbolicLinks(folder.path());
        Optional<Version> known = known(wanted);
        PathSelection paths = folder.state().paths();
        requireAllowedPart(wanted, known, downloader);
        Version version = (known.isPresent() ? known.get() : add(wanted, downloader)).selecting(paths, 0);
        boolean hasNewPatterns = folder.state().hasOtherPartOf(wanted.number());
        if (hasNewPatterns) store.stopDownload(version);
        Changes left = complete(wanted, version, /* isLive= */ false, downloader);
        if (left.isEmpty()) {
            if (hasNewPatterns) store.forgetOtherParts(version);
            if (paths.hasPatterns()) {
                try (VersionFiles files = store.filesOf(wanted, version, downloader)) {
                    if (hasNewPatterns) files.deleteUnselected();
                    version = version.selecting(paths, files.sizeBytes());
                }
            }
            store.inventory().save(folder, version, /* isDurable= */ false);
            FolderRecord staged = folder.state().with(version.in(Condition.COMPLETE));
            if (subscription.archive()) folder.save(staged);
            else folder.saveLater(staged); // together with the switch
        }
        return left;
    }

    /**
     * Restores what is missing in the live version, and returns how it still differs. Edited files stay.
     *
     * @param wasChecked whether it was whole at the last check; if it has been withdrawn since, it is not served again
     */
    public Changes checkLive(ArtifactVersion live, boolean wasChecked, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        // Sealing has checked every file a moment ago, and no hook has run since.
        if (live.number() == lastSealed && wasSealedWhole && switchesAtOnce()) return Changes.NONE;
        Version version = folder.state().find(live.number()).orElseThrow();
        try (VersionFiles files = store.filesOf(version)) {
            if (files == null && wasChecked && Files.exists(folder.rootOf(version))) return Changes.NONE;
        }
        return complete(live, version, /* isLive= */ true, downloader);
    }

    /** Whether no file of a kept version is known to be missing or edited. */
    public boolean isIntact(ArtifactVersion kept) throws IOException, InterruptedException {
        if (folder.state().hasOtherPartOf(kept.number())) return false;
        try (VersionFiles files =
                store.filesOf(folder.state().find(kept.number()).orElseThrow())) {
            return files == null || files.changes().isEmpty();
        }
    }

    /** Restores what is missing in the version that the machine stays on while the tag points to another. */
    public void tendCurrent(Downloader downloader) throws AgentException, IOException, InterruptedException {
        FolderRecord state = folder.state();
        Version version = state.live() == null || state.pending() != null
                ? null
                : state.find(state.live()).orElse(null);
        if (version == null) return;
        store.inventory().adopt(folder, version);
        try (VersionFiles files = store.filesOf(version)) {
            if (files == null) return;
            restore(version, files, files.changes(), downloader);
            if (!Files.exists(folder.current(), LinkOption.NOFOLLOW_LINKS)) folder.link(version.number());
        }
    }

    private Changes complete(ArtifactVersion wanted, Version version, boolean isLive, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        store.discardPart();
        if (store.inventory().adopt(folder, version, wanted)) seal(version);
        if (Files.exists(folder.rootOf(version), LinkOption.NOFOLLOW_LINKS)) {
            VersionFiles recorded = store.filesOf(version);
            try (VersionFiles files =
                    recorded != null ? recorded : store.unrecordedFilesOf(wanted, version, downloader)) {
                Changes changes = files.changes();
                if (!isLive && !changes.edited().isEmpty()) changes = setAside(version, files, changes.edited());
                boolean isInPlace = recorded != null && Files.exists(folder.rootOf(version));
                if (isInPlace && changes.isEmpty()) store.breakForbiddenLinks(files);
                if (isInPlace) return restore(version, files, changes, downloader);
                if (!changes.edited().isEmpty()) return changes;
                if (changes.isEmpty() && version.part() != null) {
                    store.adoptPart(wanted, version, downloader);
                    seal(version);
                    return changes;
                }
            }
        }
        boolean isNew = !Files.exists(folder.rootOf(version), LinkOption.NOFOLLOW_LINKS);
        activity.countReceived(store.download(wanted, version, downloader).wireBytes());
        seal(version, isNew ? store.baseFor(version).orElse(null) : null);
        return Changes.NONE;
    }

    /** Moves edited entries out of a version, and returns how it differs then. */
    private Changes setAside(Version version, VersionFiles files, List<TreeEntry> edited)
            throws IOException, InterruptedException {
        Path aside = Files.createTempDirectory(Files.createDirectories(folder.edited()), "v" + version.number() + "-");
        try (Modes.Unlocked unlocked = new Modes.Unlocked()) {
            for (TreeEntry entry : edited) {
                Path moved = PathNames.current().locate(aside, entry.path());
                Files.createDirectories(Objects.requireNonNull(moved.getParent()));
                unlocked.parentOf(files.locate(entry));
                Files.move(files.locate(entry), moved);
            }
        }
        notices.accept(Advice.of("moved the edited " + Changes.name(edited) + " from "
                + folder.folderOf(version.number()) + " to " + aside));
        return files.changes();
    }

    private Changes restore(Version version, VersionFiles files, Changes changes, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        if (changes.missing().isEmpty()) return changes;
        activity.beginRestoring(Reasons.missing(changes, version.number()));
        try (Restoration restoration = new Restoration(folder, store, files)) {
            restoration.restore(version, changes.missing(), downloader);
        } catch (NoSuchFileException e) {
            return changes; // more was deleted meanwhile, which the next check finds
        } finally {
            activity.endRestoring();
        }
        seal(version);
        Changes left = files.changes();
        if (left.missing().isEmpty())
            notices.accept(Advice.of(
                    "restored " + Changes.name(changes.missing()) + " in " + folder.folderOf(version.number())));
        return left;
    }

    /** Seals a version that was staged in an earlier pass, since the modes of {@code current} may have changed meanwhile. */
    public void sealBeforeSwitch(long number) throws IOException, InterruptedException {
        if (number != lastSealed) seal(folder.state().find(number).orElseThrow());
    }

    /** Makes the files of a version read-only, and tightens its modes as those of {@code current} have been. */
    private void seal(Version version) throws IOException, InterruptedException {
        seal(version, null);
    }

    /** @param base the version from which a download has just linked and checked the unchanged files */
    private void seal(Version version, @Nullable Version base) throws IOException, InterruptedException {
        Version former = SubscribedFolder.linkedVersion(folder.path())
                .flatMap(folder.state()::find)
                .filter(linked -> linked.number() != version.number() && Files.exists(folder.rootOf(linked)))
                .orElse(null);
        Path top = folder.folderOf(version.number());
        if (former != null) {
            Path formerTop = folder.current().toRealPath();
            Modes.tighten(top, FileStatus.of(top, LinkOption.NOFOLLOW_LINKS), formerTop, FileStatus.of(formerTop));
        }
        try (VersionFiles files = store.filesOf(version);
                VersionFiles linked = base != null && base.equals(former) ? store.filesOf(base) : null) {
            Path formerRoot = former == null ? null : folder.rootOf(former).toRealPath();
            wasSealedWhole = files != null && files.seal(formerRoot, linked).isEmpty();
        }
        lastSealed = version.number();
    }

    /** With patterns, only the selected files count. */
    private void requireAllowedPart(ArtifactVersion wanted, Optional<Version> known, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        PathSelection paths = folder.state().paths();
        Long maxBytes = subscription.storage().maxBytes();
        if (!paths.hasPatterns() || maxBytes == null || wanted.size() <= maxBytes) {
            requireAllowedSize(subscription, wanted);
            return;
        }
        if (known.isPresent())
            store.inventory().adopt(folder, known.get(), wanted); // the folder may have the only index
        try (TreeIndex index = TreeIndex.open(store.indexOf(wanted, downloader.options(), downloader))) {
            requireAllowedSize(
                    subscription,
                    "the selected part of " + wanted.reference(),
                    paths.filter().bytesOf(index));
        }
    }

    public static void requireAllowedSize(Subscription subscription, ArtifactVersion wanted) throws AgentException {
        requireAllowedSize(subscription, wanted.reference().toString(), wanted.size());
    }

    private static void requireAllowedSize(Subscription subscription, String name, long sizeBytes)
            throws AgentException {
        Long maxBytes = subscription.storage().maxBytes();
        if (maxBytes == null || sizeBytes <= maxBytes) return;
        throw ErrorCode.TREE_TOO_LARGE.exception(
                name + " has " + PlainFiles.size(sizeBytes) + ", and this machine accepts at most "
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
        throw ErrorCode.FILE_EXISTS.exception(
                path + " exists, and Fileswarm did not download " + wanted.reference() + " to it", "move it away");
    }

    private Version add(ArtifactVersion wanted, Downloader downloader)
            throws AgentException, IOException, InterruptedException {
        String file = null;
        if (wanted.files() == 1) {
            try (TreeIndex index = TreeIndex.open(store.indexOf(wanted, downloader.options(), downloader))) {
                if (index.isSingleFile()) file = index.files().iterator().next().path();
            }
        }
        Version version = new Version(
                        wanted.number(),
                        wanted.tree(),
                        wanted.body(),
                        file,
                        Condition.INCOMPLETE,
                        wanted.scope().toStored(),
                        null)
                .selecting(folder.state().paths(), 0);
        folder.save(folder.state().with(version));
        return version;
    }
}
