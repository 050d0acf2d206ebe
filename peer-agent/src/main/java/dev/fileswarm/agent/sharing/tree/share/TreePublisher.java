package dev.fileswarm.agent.sharing.tree.share;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushPreview;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.PushWarnings;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import dev.fileswarm.agent.sharing.artifact.Artifacts;
import dev.fileswarm.agent.sharing.artifact.Readers;
import dev.fileswarm.agent.sharing.tree.work.Disclosure;
import dev.fileswarm.agent.sharing.tree.work.FolderScans;
import dev.fileswarm.agent.sharing.tree.work.PrivateFolders;
import dev.fileswarm.agent.sharing.tree.work.PushReview;
import dev.fileswarm.agent.sharing.tree.work.ScannedFolder;
import dev.fileswarm.agent.sharing.tree.work.TagComparison;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pushes a folder or a file: scans it, publishes the version, and serves it. Thread-safe. */
public final class TreePublisher {
    /** Stands for the salt of an artifact that is about to become private. No version has it, so none is a base for a patch. */
    private static final String FUTURE_SALT = "";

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

    /** Finds the private artifacts that a path has files of. */
    public PrivateFolders privateFolders() {
        return new PrivateFolders(trees.workingCopies(), trees::privateCopies, artifacts.grants()::isKnown);
    }

    public PushReport push(PushRequest request, PushSupervisor supervisor, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        PushTarget target = parseTarget(request.name()).withStrategy(request.strategy());
        ScanOptions listing =
                FolderScans.options(request.exclude(), request.links()).withRehash(request.rehash());
        Path source = resolveSource(request, target);
        PeerName signer = artifacts.moves().requireWritable(target);
        boolean becomesPrivate = request.consent().readers() != null
                && artifacts.readers().find(request.name()).isEmpty();
        Optional<String> salt =
                becomesPrivate ? Optional.of(FUTURE_SALT) : artifacts.readers().saltForPush(target.reference());
        try (Push push = new Push(trees, patchBases, request, target, source, salt, supervisor, listener)) {
            ScanResult scan = push.scan(listing);
            try (ScannedFolder scanned =
                    new ScannedFolder(source, artifacts.withOwner(target.reference()), scan, push.metadata())) {
                PushReview history = reviewOf(scanned, request, signer);
                String shrinkage = push.review(scan.summary(), history, currentVersion(request));
                push.store(scan);
                push.checkQuotas(scan, quotas, replacedHoldings(target, source));
                PublishedVersion published;
                // This machine may subscribe to the tag, and hear of the version before the tracker has answered.
                try (Library.Registration _ = trees.expect(scan.body())) {
                    List<String> readers = request.consent().readers();
                    published = readers == null
                            ? push.publish(scan, history, artifacts.moves(), salt)
                            : publishTo(readers, target, push, scan, history);
                    push.serve(scan, published);
                }
                push.flush(published);
                push.cache(scan);
                push.advise(published);
                return push.report(scan, published, shrinkage);
            }

        } catch (ScanException e) {
            throw TreeProblems.of(e);
        } catch (StoreException e) {
            throw request.snapshot() && !request.move() ? SnapshotAdvice.withAlternatives(e) : e;
        }
    }

    /** Sets the readers after the checks, so that a refused push keeps them, and before the version, so that it is never public. */
    private PublishedVersion publishTo(
            List<String> readers, PushTarget target, Push push, ScanResult scan, PushReview history)
            throws AgentException, IOException {
        artifacts.readers().replace(artifactOf(target), readers);
        try {
            Optional<String> salt = artifacts.readers().saltForPush(target.reference());
            if (salt.isEmpty())
                throw ErrorCode.READERS_NOT_FOUND.exception(
                        "the tracker has lost them again", Advice.toRepeat("repeat the command"));
            return push.publish(scan, history, artifacts.moves(), salt);
        } catch (AgentException e) {
            throw Readers.afterChange(e);
        }
    }

    /** Scans and reviews as {@link #push} does, and keeps nothing. */
    public PushPreview preview(PushRequest request, boolean addsReaders, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        PushTarget target = parseTarget(request.name());
        Path source = resolveSource(request, target);
        PeerName signer = artifacts.moves().requireWritable(target);
        boolean isPrivate = addsReaders
                || artifacts.readers().saltForPush(target.reference()).isPresent();
        CopyFolder scratch = trees.createFolder(isPrivate);
        try {
            ScanResult scan = TreeScanner.scan(
                    source,
                    FolderScans.options(request.exclude(), request.links()),
                    scratch.metadata(),
                    new EarlierCopies(trees).previousScan(source),
                    new HashingEvents(target.name().value(), listener));
            SignedVersion current = currentVersion(request);
            List<String> warnings = new ArrayList<>(PushWarnings.ofFiles(scan.summary(), isPrivate));
            Optional.ofNullable(ShrinkGuard.check(request, scan.summary(), current))
                    .ifPresent(warnings::add);
            try (ScannedFolder scanned =
                    new ScannedFolder(source, artifacts.withOwner(target.reference()), scan, scratch.metadata())) {
                PushReview history = reviewOf(scanned, request, signer);
                return new PushPreview(
                        history.changes(),
                        history.examine(current == null ? null : ArtifactVersion.of(current), isPrivate),
                        warnings);
            }
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        } finally {
            SharedTrees.delete(scratch);
        }
    }

    private PushReview reviewOf(ScannedFolder folder, PushRequest request, PeerName signer) {
        return new PushReview(
                new Disclosure(privateFolders(), folder, request),
                new TagComparison(
                        folder, trees.workingCopies(), signer, new PushedVersions(artifacts, patchBases.indexes())));
    }

    /** The tag that a request moves, with its owner. */
    public Reference tagOf(PushRequest request) throws AgentException {
        return artifacts.withOwner(parseTarget(request.name()).reference());
    }

    /** The version of that tag, unverified; null if there is none. */
    public @Nullable SignedVersion currentVersion(PushRequest request) throws AgentException {
        return TrackerProblems.explaining(() -> Optional.ofNullable(shrinkGuard.current(request)))
                .orElse(null);
    }

    /** A push ends the serving of the version that was pushed in place from the same path. */
    private long replacedHoldings(PushTarget target, Path source) {
        String artifact = artifactOf(target);
        return trees.pushed().stream()
                .filter(tree -> tree.copy().origin() == TreeCopy.Origin.PUSHED
                        && tree.copy().artifact().equalsIgnoreCase(artifact)
                        && tree.root().equals(source))
                .mapToLong(tree -> tree.holds().size())
                .sum();
    }

    private String artifactOf(PushTarget target) {
        return artifacts.withOwner(target.reference()).owner() + "/" + target.name();
    }

    private static PushTarget parseTarget(String name) throws AgentException {
        return UserInput.parse(
                () -> PushTarget.parse(name),
                ErrorCode.BAD_REFERENCE,
                Advice.of("give another name: ").command("push PATH NAME"));
    }

    private Path resolveSource(PushRequest request, PushTarget target) throws AgentException, IOException {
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
        trees.workingCopies().followMove(source, artifactOf(target));
        return source;
    }
}
