package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.BlockHashFile;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ExtraEntries;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.content.tree.staging.FilesInUse;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.content.tree.staging.UpdateRules;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.folder.working.Part;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.Supersession;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.history.Superseded;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The working copy at the target of one download: the base that an update starts from, and the record of its result. */
@NullMarked
final class TargetWorkingCopy implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(TargetWorkingCopy.class);

    /** File systems stamp a change with the time of the kernel's last tick. */
    private static final Duration TICK = Duration.ofMillis(20);

    private final FetchRequest request;
    private final TreeRequest tree;
    private final TreeIndex index;
    private final HeldTrees held;
    private final Part part;
    private final Instant start = Instant.now().minus(TICK);
    private FolderEvent.Mode mode = FolderEvent.Mode.CREATED;
    private boolean hasDiverged;
    private @Nullable Superseded superseded;
    private @Nullable Checkout checkout;
    private @Nullable BlockHashFile blockHashes;
    private @Nullable AncestorBase ancestor;

    TargetWorkingCopy(FetchRequest request, TreeRequest tree, TreeIndex index, HeldTrees held) {
        this.request = request;
        this.tree = tree;
        this.index = index;
        this.held = held;
        this.part = index.isSingleFile()
                ? new Part(KnownVersion.of(tree), index.rootPath(), List.of(), List.of())
                : new Part(KnownVersion.of(tree), index.rootPath(), tree.include(), tree.exclude());
    }

    /** Opens the base of a target that exists, and is of the tree's kind. Null if it has none. */
    @Nullable
    BaseFiles openBase(Restorer history, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        Path path = RealPaths.of(request.target());
        mode = request.destination().force() ? FolderEvent.Mode.OVERWRITTEN : FolderEvent.Mode.UPDATED;
        Optional<Checkout> found = held.folder(path, tree.artifact()).open();
        if (found.isEmpty() && part.path().isEmpty())
            found = held.workingCopies().recognize(path, tree.artifact(), progress);
        if (found.isEmpty()) return null;
        if (found.get().base().index().isSingleFile() != index.isSingleFile()
                || !found.get().rootPath().equals(part.path())) {
            found.get().close();
            mode = FolderEvent.Mode.CREATED;
            return null;
        }
        checkout = found.get();
        if (rules() == UpdateRules.DIVERGED && part.coversAll())
            ancestor = AncestorBase.open(
                    checkout,
                    part.version(),
                    tree.artifact(),
                    history.recorder().store());
        if (ancestor != null) return ancestor.files();
        hasDiverged = rules() == UpdateRules.DIVERGED;
        blockHashes = checkout.version()
                .flatMap(version -> held.blockHashesAt(path, version.tree()))
                .orElse(null);
        return checkout.base().with(blockHashes);
    }

    UpdateRules rules() throws IOException {
        if (request.destination().force()) return UpdateRules.FORCED;
        if (checkout == null) return UpdateRules.DOWNLOADED;
        if (ancestor != null) return UpdateRules.PUSHED;
        return checkout.rulesFor(part.version());
    }

    /** Fails if the plan would lose the user's data, and names the files. */
    void requireNoConflict(UpdatePlan plan) throws AgentException, IOException {
        // This spares a person the wait for the download. The check that counts is made just before the placement.
        checkWriters(plan);
        if (plan.conflicts().count() == 0 || (request.destination().conflictLabel() != null && plan.canKeepBoth()))
            return;
        String problem = "the update would overwrite or remove files in " + request.target();
        if (checkout != null && hasDiverged)
            problem = tree.reference() + " does not build on v" + checkout.protectedVersion()
                    + ", which has changes that were pushed from here, and " + problem + " that may be their last copy";
        else problem += " that you have changed";
        throw DiskProblems.of(new StoreException(
                StoreException.Kind.EXISTS,
                request.target(),
                problem + ": " + plan.conflicts().names(),
                (plan.canKeepBoth() ? "add --keep-both to keep yours under other names, " : "")
                        + "move those files away and update again, or add --force to discard all your changes"));
    }

    /** Fails if a program is writing a file that the plan replaces. That holds with {@code --force} too, since its later writes would be lost.  */
    private void checkWriters(UpdatePlan plan) throws AgentException, IOException {
        PathList inUse = plan.filesInUse(FileUsage.current());
        if (inUse.count() == 0) return;
        throw DiskProblems.of(new StoreException(
                StoreException.Kind.EXISTS,
                request.target(),
                "the update would overwrite or remove files in " + request.target() + " that a program has "
                        + FilesInUse.USE + ", or that have a \"-wal\" file: " + inUse.names(),
                Advice.toRepeat("close them in that program, and repeat the command")));
    }

    /** Whether the target was a working copy of the artifact before this download. */
    boolean hasBase() {
        return checkout != null;
    }

    /** Whether the base is what was asked for. */
    boolean isCurrent() {
        return checkout != null && checkout.has(part);
    }

    /** Keeps pushes from reading a target that is half updated. */
    KeyedLock.Held lock() throws IOException, InterruptedException {
        return checkout == null
                ? () -> {}
                : held.folder(RealPaths.of(request.target()), tree.artifact()).lock();
    }

    /** Call this with the {@link #lock}, before the first file of the target is replaced. Returns null if the target is created as a whole. */
    @Nullable
    Supersession beginUpdate(@Nullable UpdatePlan plan, Path indexFile, HistoryRecorder history, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (plan != null) checkWriters(plan);
        if (checkout != null && ancestor != null)
            history.keepSuperseded(tree.artifact(), checkout, ancestor.droppedChanges(checkout, index));
        if (checkout != null && !isCurrent()) checkout.beginUpdate(part, indexFile);
        if (plan == null) return null;
        return history.begin(
                new HistoryRecorder.Update(
                        tree.artifact(),
                        tree.scope().isPrivate(),
                        index,
                        plan,
                        checkout,
                        request.destination(),
                        /* isKept= */ event() != null),
                listener);
    }

    /** Call this once the tree is in place. */
    void settle(@Nullable Supersession supersession) throws IOException, InterruptedException {
        Superseded files = supersession == null ? null : supersession.settle();
        if (event() != null || (files != null && files.setAside().count() > 0)) superseded = files;
    }

    /** Null unless the update has replaced or removed files. */
    @Nullable
    Superseded superseded() {
        return superseded;
    }

    /** Null for a subscription's version, which is no working copy. */
    FolderEvent.@Nullable Downloaded event() {
        if (tree.hardLinks() != null) return null;
        return new FolderEvent.Downloaded(
                part, tree.choice() == null ? null : tree.choice().tag(), mode);
    }

    /** Records a download that had nothing to write. It has succeeded, so a failure is only logged. */
    void recordUnchanged(Path indexFile, PathFilter equalFiles) throws InterruptedException {
        FolderEvent.Downloaded event = event();
        if (event == null) return;
        try {
            if (checkout != null && isCurrent()) checkout.confirm(event);
            else
                held.workingCopies()
                        .record(
                                RealPaths.of(request.target()),
                                tree.artifact(),
                                event,
                                into -> describe(indexFile, equalFiles, into));
        } catch (IOException e) {
            log.warn("cannot record that {} has {}: {}", request.target(), tree.reference(), e.toString());
        }
    }

    /** A file that has changed since the comparison began gets no identity, so the next update hashes it. */
    private void describe(Path indexFile, PathFilter equalFiles, TreeMetadata into) throws IOException {
        Placement.linkOrCopy(indexFile, into.index());
        into.writeRootPath(part.path());
        try (FileIdentityTable identities = FileIdentityTable.open(into.identities())) {
            for (TreeEntry entry : equalFiles.entriesOf(index)) {
                if (!(entry instanceof TreeEntry.File file)) continue;
                Optional<FileIdentity> identity = FileStatus.find(BodyRange.locate(index, request.target(), file))
                        .map(FileStatus::identity)
                        .filter(found ->
                                Instant.EPOCH.plusNanos(found.changedNanos()).isBefore(start));
                if (identity.isPresent()) identities.put(file.number(), identity.get());
            }
        }
    }

    /** Names the user's edits, by which the updated target differs from the version, and the deletions that it has undone. */
    void report(UpdatePlan plan, AgentListener listener) {
        note(plan.keptEdits().changed(), "kept your changes to %s; --force discards them", listener);
        note(plan.keptEdits().removed(), "kept your deletion of %s; --force undoes it", listener);
        if (checkout == null) return;
        if (ancestor != null)
            listener.on(new AgentEvent.Note(
                    "v" + tree.version() + " lacks the changes that you have pushed as v" + checkout.protectedVersion()
                            + "; they stay in the folder, and your next push publishes them again"));
        if (!request.destination().force()) note(plan.restored(), "restored the deleted %s", listener);
        if (hasDiverged)
            note(
                    plan.changes().added(),
                    "v" + tree.version() + " does not build on v" + checkout.protectedVersion()
                            + ", so you may have deleted some of the files that it adds: %s",
                    listener);
    }

    void reportAdditions(PathFilter asked, AgentListener listener) throws AgentException, InterruptedException {
        if (checkout == null) return;
        PathList.Builder added = new PathList.Builder();
        try {
            ExtraEntries.find(
                    index.entries(),
                    request.target(),
                    asked,
                    checkout.scanOptions(),
                    ExtraEntries.Depth.FOLDER_ONLY,
                    added::add);
        } catch (IOException e) {
            listener.on(new AgentEvent.Note("cannot list the files that you have added: " + e.getMessage()));
        }
        note(added.build(), "kept what you have added: %s", listener);
    }

    private static void note(PathList paths, String template, AgentListener listener) {
        if (paths.count() > 0)
            listener.on(new AgentEvent.Note(template.replace("%s", paths.names(PathList.MAX_NOTED))));
    }

    @Override
    public void close() throws IOException {
        try (Closeable _ = checkout;
                Closeable _ = ancestor) {
            if (blockHashes != null) blockHashes.close();
        }
    }
}
