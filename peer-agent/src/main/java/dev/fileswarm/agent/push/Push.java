package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.artifact.PublishListener;
import dev.fileswarm.agent.artifact.TagMoves;
import dev.fileswarm.agent.artifact.VersionDraft;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.scan.SnapshotTarget;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.content.tree.staging.DiskSync;
import dev.fileswarm.agent.folder.served.CacheFiller;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.folder.served.NamedTrees;
import dev.fileswarm.agent.folder.served.PatchFile;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.folder.served.SharedTree;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.StandIns;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.PushReview;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.swarm.tree.patch.PatchName;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.rollout.StepProgress;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state and the steps of one push, which {@link TreePublisher} calls in the order of this file. Not thread-safe.
 *
 * <p>The process may die after any step. Before {@link #publish}, that leaves a folder without a record, which the next start deletes. From
 * then on it leaves a pending record, which {@link PushRecovery} settles. So a version that the tracker has accepted is served again after
 * a restart, even if the answer was lost.
 */
final class Push implements AutoCloseable {
    private final SharedTrees trees;
    private final SnapshotTarget.Room room;
    private final PushRequest request;
    private final PushTarget target;
    private final Path source;
    private final Optional<String> salt;
    private final PushSupervisor supervisor;
    private final AgentListener listener;
    private final HashProgress progress;
    private final ServedCopyFolder folder;
    private final PushPatch patch;
    private final SnapshotFlush flush;
    private final @Nullable TreeMetadata previous;

    /** Null unless the tag follows a chain of changes. */
    private final @Nullable ChainWriter chain;

    private Optional<PatchName> patchName = Optional.empty();
    private Optional<String> snapshotAdvice = Optional.empty();

    /** The copy as it is served if the tracker has taken the last request; null while the tag has certainly not moved. */
    private @Nullable ServedCopy pending;

    private boolean isServed;
    private CacheCoverage cached = CacheCoverage.NONE;

    /** @param salt empty for a public artifact */
    Push(
            SharedTrees trees,
            FormerVersions formerVersions,
            @Nullable ChainWriter chain,
            SnapshotTarget.Room room,
            PushRequest request,
            Path source,
            Optional<String> salt,
            PushSupervisor supervisor,
            AgentListener listener)
            throws IOException {
        this.trees = trees;
        this.chain = chain;
        this.room = room;
        this.request = request;
        this.target = request.target();
        this.source = source;
        this.salt = salt;
        this.supervisor = supervisor;
        this.listener = listener;
        this.progress = new HashingEvents(target.name().value(), listener);
        this.previous = previousScan(trees, source);
        this.folder = trees.createFolder(salt.isPresent());
        this.flush = new SnapshotFlush(folder);
        this.patch = new PushPatch(formerVersions, request, salt, folder, progress);
    }

    /** The hashes of the newest whole copy at a path, which spare reading the unchanged files. */
    private static @Nullable TreeMetadata previousScan(SharedTrees trees, Path source) {
        return trees.at(source, copy -> copy.path().equals(source.toString()) && copy.hasAllBlockHashes()).stream()
                .max(Comparator.comparingLong(tree -> tree.copy().version()))
                .map(tree -> tree.folder().metadata())
                .orElse(null);
    }

    Optional<String> salt() {
        return salt;
    }

    TreeMetadata metadata() {
        return folder.metadata();
    }

    /** Hashes the source. Unless this is a dry run, the same read fills the patch, and writes the snapshot. */
    ScanResult scan(ScanOptions listing, @Nullable Checkout checkout, boolean isDryRun)
            throws AgentException, IOException, InterruptedException {
        ScanOptions screened = supervisor.prepare(listing, checkout, new StandIns(trees, source, folder));
        if (isDryRun) return TreeScanner.scan(source, screened, folder.metadata(), previous, progress);
        ScanOptions options = chain == null ? screened.withObserver(patch) : screened;
        if (request.options().snapshot() && !takesSource()) return scanWithSnapshot(options);
        return TreeScanner.scanForPush(source, options, folder.metadata(), previous, null, progress);
    }

    /** Completes the copy's metadata durably, because subscribers look for a source as soon as the tag moves. */
    void store(ScanResult scan) throws IOException, InterruptedException {
        folder.writeManifest(scan.manifest());

        if (chain == null) patchName = patch.finish();
        if (takesSource() && scan.summary().isSingleFile()) linkToSnapshot();
        if (chain == null && !request.options().snapshot() && previous != null && scan.cuts() != null)
            snapshotAdvice = SnapshotAdvice.of(previous, folder.metadata());
        folder.sync();
    }

    void checkQuotas(ScanResult scan, PushQuotas quotas, PushLookups lookups, long replacedHoldings)
            throws AgentException, IOException, InterruptedException {
        long contents =
                2L + (scan.cuts() == null ? 0 : 1) + (patchName.isPresent() ? 1 : 0); // index, body, cuts, patch
        long added = hasCopyOf(scan) ? 0 : Math.max(0, contents - replacedHoldings);
        quotas.check(lookups.quotas(), added).forEach(this::warn);
    }

    /** Records the copy as pending, and then sends the signed version and the tag's move to the tracker. */
    PublishedVersion publish(
            ScanResult scan, PushReview review, TagMoves moves, TagMoves.@Nullable Permit permit, Optional<String> salt)
            throws AgentException, IOException, InterruptedException {
        Map<String, String> attributes = attributes(cutsOf(scan), review.base(), salt);
        PublishListener listener = new PublishListener() {
            @Override
            public void replacing(ArtifactVersion current) throws AgentException, IOException {
                supervisor.replacing(current);
                reviewAgain(review, current);
            }

            @Override
            public boolean isConditional() {
                return request.has(Flag.IF_CURRENT)
                        || review.folder().checkout() != null
                        || supervisor.kind() == ServedCopy.Watched.BY_WATCH;
            }

            @Override
            public void sending(ArtifactVersion version) throws IOException {
                ServedCopy copy = ServedCopy.pushed(version, cutsOf(scan), source, request, supervisor.kind());
                // A folder that is to be moved stays where it is after a failure, so it needs no recovery.
                if (!isMoved()) folder.savePending(copy);
                pending = copy;
            }

            @Override
            public void refused() {
                pending = null;
            }
        };
        try {
            if (chain != null) {
                try (FileIdentityTable identities =
                        FileIdentityTable.openReadOnly(folder.metadata().identities())) {
                    return chain.publish(
                            target, new ScannedGoal(folder, identities, listener), request.message(), attributes);
                }
            }
            ScanSummary summary = scan.summary();
            VersionDraft draft = new VersionDraft(
                    scan.id(),
                    scan.body(),
                    summary.totalFileBytes(),
                    summary.fileCount(),
                    request.message(),
                    attributes);
            return moves.publish(target, permit, draft, listener);
        } catch (AgentException e) {
            if (pending == null) throw e;
            throw e.reworded(e.getMessage() + "; repeating the command is safe", e.advice());
        }
    }

    /** A change names no cut list, since each of its files has its own. */
    private @Nullable ContentId cutsOf(ScanResult scan) {
        return chain == null ? scan.cuts() : null;
    }

    /** Another writer may have pushed since the review. */
    private void reviewAgain(PushReview review, ArtifactVersion current) throws AgentException, IOException {
        try {
            review.enforceAgainst(current);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("comparing with " + current.reference());
        }
    }

    /** Serves and records the copy, in place of those that it makes obsolete. */
    void serve(ScanResult scan, PublishedVersion published) throws IOException, InterruptedException {
        ContentId cuts = cutsOf(scan);
        if (!published.created()) {
            if (cuts == null) cuts = keepSignedCutList(published.version());
            keepSignedPatch(published.version());
            folder.sync();
        }
        if (isMoved()) moveToSnapshot();
        ServedCopy copy = ServedCopy.pushed(published.version(), cuts, source, request, supervisor.kind());
        trees.add(copy, folder, isOfUsersFolder() ? copy.push() : null);
        isServed = true;
    }

    /** Fills the cache while the version already spreads. */
    void cache(ScanResult scan) {
        if (!request.options().snapshot())
            cached = new CacheFiller(trees)
                    .fill(folder, scan.summary().fileCount(), request.has(Flag.REHASH), LocalBytes.NONE);
    }

    /** Waits until a large snapshot is durable, while the version already spreads. */
    void flush(PublishedVersion published) throws AgentException, InterruptedException {
        if (!folder.isUnflushed()) return;
        try {
            flush.finishEvenIfCancelled(
                    progress.as(StepProgress.SYNCING),
                    () -> trees.servedFrom(folder).ifPresent(SharedTree::doubted));
        } catch (IOException e) {
            if (trees.servedFrom(folder).isEmpty()) return; // withdrawn or replaced meanwhile
            StoreException failure = StoreException.of(e, "write the snapshot in", folder.path());
            throw DiskProblems.of(failure)
                    .reworded(
                            published.version().reference() + " is published, but may be unavailable: "
                                    + failure.problem(),
                            Advice.toRepeat("check the disk and its free space, and repeat the command"));
        }
    }

    void advise(PublishedVersion published) throws IOException {
        patch.explanation()
                .filter(_ -> published.created())
                .or(() -> snapshotAdvice.map(text -> new AgentEvent.Note(text, /* recommendsSnapshot= */ true)))
                .ifPresent(listener::on);
        if (request.options().snapshot() && published.created())
            SnapshotAdvice.ofGrowth(trees.pushed(), published.version())
                    .map(AgentEvent.Note::new)
                    .ifPresent(listener::on);
    }

    PushReport report(ScanResult scan, PublishedVersion published, boolean isPublicAlready) {
        Path servedFrom = request.options().snapshot() ? folder.snapshot() : source;
        return new PushReport(
                published.version(),
                published.created(),
                published.moved(),
                published.counter(),
                scan.bytesRead(),
                scan.summary(),
                servedFrom.toString(),
                cached,
                isPublicAlready,
                published.superseded(),
                patchName
                        .filter(_ -> published.created())
                        .map(name ->
                                new PushReport.Patch(name.base(), name.content().sizeBytes()))
                        .orElse(null));
    }

    /** Deletes the copy of a failed push, unless the tracker may have its version. */
    @Override
    public void close() throws IOException {
        try {
            patch.close();
        } finally {
            if (!isServed) {
                if (pending != null) trees.pending().keepOrDelete(folder);
                else folder.delete();
            }
        }
    }

    void warn(String text) {
        listener.on(new AgentEvent.Warning(text));
    }

    private boolean hasCopyOf(ScanResult scan) {
        return new NamedTrees(trees).has(scan.id().toString());
    }

    /** An import pushes a temporary folder, which has no history. */
    private boolean isOfUsersFolder() {
        return !request.has(Flag.MOVE);
    }

    private boolean isMoved() throws IOException {
        return Files.isDirectory(source) && takesSource();
    }

    /** Whether the source itself becomes the snapshot. */
    private boolean takesSource() throws IOException {
        return request.has(Flag.MOVE) && Files.getFileStore(source).equals(Files.getFileStore(folder.path()));
    }

    private Map<String, String> attributes(@Nullable ContentId cuts, Lineage base, Optional<String> salt) {
        Map<String, String> attributes = new HashMap<>(request.attributes());
        salt.ifPresent(value -> attributes.put(Scope.ATTRIBUTE, value));
        if (supervisor.kind() != null) attributes.put(TreeRequest.WATCH_ATTRIBUTE, "1");
        if (cuts != null) attributes.put(TreeRequest.CUTS_ATTRIBUTE, cuts.toString());
        patchName.ifPresent(name -> attributes.put(TreeRequest.PATCH_ATTRIBUTE, name.toString()));
        base.toAttribute().ifPresent(value -> attributes.put(TreeRequest.BASE_ATTRIBUTE, value));
        return attributes;
    }

    /** An existing version names the patch of its first push, whose copy this push may replace. */
    private void keepSignedPatch(ArtifactVersion version) throws IOException {
        folder.deletePatch();
        Optional<PatchFile> signed = copiesOf(version)
                .flatMap(tree -> tree.folder().patch().stream())
                .findFirst();
        if (signed.isPresent()) folder.addPatch(signed.get());
    }

    /** The same for the cut list, which the scan of a training step does not make. Returns its id. */
    private @Nullable ContentId keepSignedCutList(ArtifactVersion version) throws IOException, InterruptedException {
        MetadataSource signed = copiesOf(version)
                .flatMap(tree -> tree.cutList().stream())
                .findFirst()
                .orElse(null);
        if (signed == null) return null;
        signed.copyTo(folder.metadata().cuts());
        return Files.exists(folder.metadata().cuts()) ? signed.content() : null;
    }

    private Stream<SharedTree> copiesOf(ArtifactVersion version) {
        return trees.all().stream().filter(tree -> tree.copy().reference().equals(version.reference()));
    }

    /** A file is linked before it is published, so that the version outlives a failure even if the caller then deletes the file. */
    private void linkToSnapshot() throws IOException {
        try (FileIdentityTable identities = FileIdentityTable.open(folder.snapshotIdentities())) {
            Placement.linkOrCopy(source, folder.snapshot());
            SteadyFile.sync(folder.snapshot());
            identities.put(0, FileIdentity.of(folder.snapshot()).withoutChangeTime());
        } catch (IOException e) {
            throw StoreException.of(e, "write the snapshot in", folder.path());
        }
    }

    /** Renames a folder into the home. The files in it keep their identities. */
    private void moveToSnapshot() throws IOException, InterruptedException {
        try (TreeIndex index = TreeIndex.open(folder.metadata().index())) {
            DiskSync.sync(source, index, PathFilter.ALL);
            Files.copy(folder.metadata().identities(), folder.snapshotIdentities());
            DurableFiles.renameUnsynced(source, folder.snapshot());
            folder.sync();
        } catch (IOException e) {
            throw StoreException.of(e, "move the snapshot to", folder.path());
        }
    }

    /** Scans the source, and copies it into the home. */
    private ScanResult scanWithSnapshot(ScanOptions options) throws IOException, InterruptedException {
        try (SnapshotBase base = options.rehash() ? null : SnapshotBase.open(trees, target.name(), source)) {
            SnapshotTarget snapshot = flush.target(base == null ? SnapshotTarget.Base.NONE : base, room);
            ScanResult scan = TreeScanner.scanForPush(
                    source, options, folder.metadata(), previous, snapshot, progress.as("hashing and copying"));
            // A deferred flush needs a source to recover from, and must not replace a durable copy of the same tree.
            boolean defersFlush =
                    scan.bytesRead() >= SnapshotFlush.MIN_DEFERRED_BYTES && isOfUsersFolder() && !hasCopyOf(scan);
            if (defersFlush) folder.markUnflushed();
            else flush.finish(progress.as(StepProgress.SYNCING));
            return scan;
        } catch (ScanException e) {
            throw e;
        } catch (IOException e) {
            throw StoreException.of(e, "write the snapshot in", folder.path());
        }
    }
}
