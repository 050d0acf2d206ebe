package dev.fileswarm.agent.sharing.tree.share;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.scan.SnapshotTarget;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.content.tree.staging.DiskSync;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.PushWarnings;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.sharing.artifact.Artifacts;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.tree.patch.PatchName;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pushes a folder or a file: scans it, publishes the version, and serves it. Thread-safe. */
public final class TreePublisher {
    private final SharedTrees trees;
    private final Artifacts artifacts;
    private final ShrinkGuard shrinkGuard;
    private final PatchBases patchBases;
    private final PushQuotas quotas;

    public TreePublisher(
            SharedTrees trees, Artifacts artifacts, ShrinkGuard shrinkGuard, PatchBases patchBases, PushQuotas quotas) {
        this.trees = trees;
        this.artifacts = artifacts;
        this.shrinkGuard = shrinkGuard;
        this.patchBases = patchBases;
        this.quotas = quotas;
    }

    /** The options with which a push scans its source; dry runs and {@code verify} use them too. */
    public static ScanOptions scanOptions(List<String> exclude, LinkPolicy links) throws AgentException {
        try {
            return ScanOptions.DEFAULT
                    .withExcludes(exclude)
                    .withLinks(links)
                    .withOwnFiles(path -> OwnFiles.isOne(path) || LeftFile.isUnfinished(path));
        } catch (IllegalArgumentException e) {
            throw TreeProblems.badPattern(e);
        }
    }

    public PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        PushTarget target = parseTarget(request.name()).withStrategy(request.strategy());
        ScanOptions listing = scanOptions(request.exclude(), request.links()).withRehash(request.rehash());
        Path source = resolveSource(request);
        artifacts.moves().requireWritable(target);
        Optional<String> salt = artifacts.readers().saltForPush(target.reference());
        CopyFolder folder = trees.createFolder(salt.isPresent());
        boolean isAdded = false;
        HashProgress progress = new HashingEvents(target.name().value(), listener);
        try (PushPatch patch = new PushPatch(patchBases, request, salt, folder, progress)) {
            ScanOptions options = listing.withObserver(patch);
            TreeMetadata previous = trees.metadataAt(source).orElse(null);
            boolean isMoved = request.move() && Files.getFileStore(source).equals(Files.getFileStore(folder.path()));
            ScanResult scan = request.snapshot() && !isMoved
                    ? scanWithSnapshot(source, target, options, folder, previous, progress.as("hashing and copying"))
                    : TreeScanner.scanForPush(source, options, folder.metadata(), previous, null, progress);
            ScanSummary summary = scan.summary();
            String warning = shrinkGuard.check(request, summary);
            PushWarnings.report(
                    request, summary, salt.isPresent(), warning, text -> listener.on(new AgentEvent.Warning(text)));
            ContentId cuts = scan.cuts();
            folder.writeManifest(scan.manifest());

            Map<String, String> attributes = new HashMap<>(request.attributes());
            salt.ifPresent(value -> attributes.put(Scope.ATTRIBUTE, value));
            if (cuts != null) attributes.put(TreeRequest.CUTS_ATTRIBUTE, cuts.toString());
            Optional<PatchName> patchName = patch.finish();
            patchName.ifPresent(name -> attributes.put(TreeRequest.PATCH_ATTRIBUTE, name.toString()));
            Optional<String> advice = request.snapshot() || previous == null || cuts == null
                    ? Optional.empty()
                    : SnapshotAdvice.of(previous, folder.metadata());
            long contents = 2L + (cuts == null ? 0 : 1) + (patchName.isPresent() ? 1 : 0); // index, body, cuts, patch
            long added = trees.has(scan.id().toString()) ? 0 : Math.max(0, contents - replacedHoldings(target, source));
            quotas.check(added).forEach(text -> listener.on(new AgentEvent.Warning(text)));
            folder.sync(); // now, because subscribers look for a source as soon as the tag moves
            PublishedVersion published;
            // This machine may subscribe to the tag, and hear of the version before the tracker has answered.
            try (Library.Registration _ = trees.expect(scan.body())) {
                published = artifacts
                        .moves()
                        .publish(
                                target,
                                scan.id().toString(),
                                scan.body(),
                                summary.totalFileBytes(),
                                summary.fileCount(),
                                request.message(),
                                attributes);
                if (!published.created()) {
                    if (cuts == null) cuts = keepSignedCutList(published.version(), folder);
                    keepSignedPatch(published.version(), folder);
                    folder.sync();
                }
                // Moved only now, because a failed push deletes its snapshot.
                if (isMoved) moveToSnapshot(source, folder);
                trees.add(TreeCopy.pushed(published.version(), cuts, source, request), folder);
            }
            isAdded = true;
            patch.explanation()
                    .filter(_ -> published.created())
                    .or(() -> advice)
                    .map(AgentEvent.Note::new)
                    .ifPresent(listener::on);
            if (request.snapshot() && published.created())
                SnapshotAdvice.ofGrowth(trees.pushed(), published.version())
                        .map(AgentEvent.Note::new)
                        .ifPresent(listener::on);
            Path servedFrom = request.snapshot() ? folder.snapshot() : source;
            return new PushReport(
                    published.version(),
                    published.created(),
                    published.moved(),
                    published.counter(),
                    scan.bytesRead(),
                    summary,
                    servedFrom.toString(),
                    warning,
                    published.superseded(),
                    patchName
                            .filter(_ -> published.created())
                            .map(name -> new PushReport.Patch(
                                    name.base(), name.content().sizeBytes()))
                            .orElse(null));
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        } catch (StoreException e) {
            throw request.snapshot() && !request.move() ? SnapshotAdvice.withAlternatives(e) : e;
        } finally {
            if (!isAdded) SharedTrees.delete(folder);
        }
    }

    /** A push ends the serving of the version that was pushed in place from the same path. */
    private long replacedHoldings(PushTarget target, Path source) {
        String artifact = artifacts.withOwner(target.reference()).owner() + "/" + target.name();
        return trees.pushed().stream()
                .filter(tree -> tree.copy().origin() == TreeCopy.Origin.PUSHED
                        && tree.copy().artifact().equalsIgnoreCase(artifact)
                        && tree.root().equals(source))
                .mapToLong(tree -> tree.holds().size())
                .sum();
    }

    /** An existing version names the patch of its first push, whose copy this push may replace. */
    private void keepSignedPatch(ArtifactVersion version, CopyFolder folder) throws IOException {
        folder.deletePatch();
        Optional<PatchFile> signed = trees.patchOf(version.reference());
        if (signed.isPresent()) folder.addPatch(signed.get());
    }

    /** The same for the cut list, which the scan of a training step does not make. Returns its id. */
    private @Nullable ContentId keepSignedCutList(ArtifactVersion version, CopyFolder folder)
            throws IOException, InterruptedException {
        MetadataSource signed = trees.cutListOf(version.reference()).orElse(null);
        if (signed == null) return null;
        signed.copyTo(folder.metadata().cuts());
        return Files.exists(folder.metadata().cuts()) ? signed.content() : null;
    }

    private static PushTarget parseTarget(String name) throws AgentException {
        return UserInput.parse(
                () -> PushTarget.parse(name),
                ErrorCode.BAD_REFERENCE,
                Advice.of("give another name: ").command("push PATH NAME"));
    }

    private static Path resolveSource(PushRequest request) throws AgentException, IOException {
        Path path = Path.of(request.path());
        if (!Files.exists(path)) {
            throw ErrorCode.FILE_NOT_FOUND.exception("no such file or folder: " + path, "check the path");
        }
        Path source = path.toRealPath();
        // An import moves the folder that it has filled in the home.
        if (!request.move() && OwnFiles.hold(source)) {
            throw ErrorCode.FILE_REFUSED.exception(
                    source + " belongs to Fileswarm itself and may hold keys", "name another file or folder");
        }
        return source;
    }

    /** Renames a folder into the home. The files in it keep their identities. */
    private static void moveToSnapshot(Path source, CopyFolder folder) throws IOException, InterruptedException {
        try (TreeIndex index = TreeIndex.open(folder.metadata().index())) {
            DiskSync.sync(source, index, PathFilter.ALL);
            Files.copy(folder.metadata().identities(), folder.snapshotIdentities());
            Files.move(source, folder.snapshot(), StandardCopyOption.ATOMIC_MOVE);
            folder.sync();
        } catch (IOException e) {
            throw StoreException.of(e, "move the snapshot to", folder.path());
        }
    }

    /** Scans the source, and makes a durable copy of it in the home. */
    private ScanResult scanWithSnapshot(
            Path source,
            PushTarget target,
            ScanOptions options,
            CopyFolder folder,
            @Nullable TreeMetadata previous,
            HashProgress progress)
            throws IOException, InterruptedException {
        Optional<SharedTree> earlier =
                options.rehash() ? Optional.empty() : trees.newestSnapshot(target.name(), source);
        try (SnapshotBase base = earlier.flatMap(SnapshotBase::open).orElse(null)) {
            SnapshotTarget snapshot = new SnapshotTarget(
                    folder.snapshot(), folder.snapshotIdentities(), base == null ? SnapshotTarget.Base.NONE : base);
            ScanResult scan = TreeScanner.scanForPush(source, options, folder.metadata(), previous, snapshot, progress);
            try (TreeIndex index = TreeIndex.open(folder.metadata().index())) {
                DiskSync.sync(folder.snapshot(), index, PathFilter.ALL);
            }
            return scan;
        } catch (ScanException e) {
            throw e;
        } catch (IOException e) {
            throw StoreException.of(e, "write the snapshot in", folder.path());
        }
    }
}
