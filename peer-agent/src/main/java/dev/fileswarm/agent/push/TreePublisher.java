package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.Readers;
import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.scan.GitignoreAnswer;
import dev.fileswarm.agent.content.tree.scan.ListedEntry;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.folder.served.LocalFolder;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.Disclosure;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.folder.working.PrivateFolders;
import dev.fileswarm.agent.folder.working.PushReview;
import dev.fileswarm.agent.folder.working.ScannedFolder;
import dev.fileswarm.agent.folder.working.SubscribedFolders;
import dev.fileswarm.agent.folder.working.TagComparison;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.GitignoreReview;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushPreview;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.mount.MountedFolders;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pushes a folder or a file: scans it, reviews it, publishes the version, and serves it. A dry run stops after the review.
 *
 * <p>A push holds the folder's lock throughout, so no update changes the files meanwhile. A push that fails before it publishes leaves the
 * tag where it is. Steps that cannot change the version, such as filling the cache, come after serving, so that subscribers need not wait
 * for them. Thread-safe.
 */
public final class TreePublisher {
    /** Stands for the salt of an artifact that is about to become private. No version has it, so none is a base for a patch. */
    private static final String FUTURE_SALT = "";

    private final SharedTrees trees;
    private final Artifacts artifacts;
    private final ShrinkGuard shrinkGuard;
    private final FormerVersions formerVersions;
    private final ChainWriter chains;
    private final PushQuotas quotas;
    private final SubscribedFolders subscribed;
    private final PushHistory history;
    private final Clock clock;

    public TreePublisher(
            SharedTrees trees,
            Artifacts artifacts,
            ShrinkGuard shrinkGuard,
            FormerVersions formerVersions,
            ChainWriter chains,
            PushQuotas quotas,
            SubscribedFolders subscribed,
            PushHistory history,
            Clock clock) {
        this.trees = trees;
        this.artifacts = artifacts;
        this.shrinkGuard = shrinkGuard;
        this.formerVersions = formerVersions;
        this.chains = chains;
        this.quotas = quotas;
        this.subscribed = subscribed;
        this.history = history;
        this.clock = clock;
    }

    /** Whether a path is a subscribed folder, or lies in one. */
    public boolean isSubscribed(Path realPath) {
        return Stream.iterate(realPath, Objects::nonNull, Path::getParent)
                .anyMatch(above -> subscribed.at(above).isPresent());
    }

    /** Finds the private artifacts that a path has files of. */
    public PrivateFolders privateFolders() {
        return new PrivateFolders(
                shrinkGuard.self(),
                trees.workingCopies(),
                trees::privateCopies,
                trees::isOffered,
                artifact -> artifacts.grants().isKnown(artifact.latest()),
                subscribed);
    }

    public PushReport push(PushRequest request, PushSupervisor supervisor, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        Closeable answer = recordAnswer(request);
        try {
            return publish(request, supervisor, listener);
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            try (answer) {
                throw e;
            }
        }
    }

    /** The version has the answer, so that it holds for the other writers too. On a read-only disk, it holds only for this push. */
    private Closeable recordAnswer(PushRequest request) throws AgentException, IOException {
        Boolean usesGitignore = request.usesGitignore();
        Path path = usesGitignore == null ? null : folderOf(request).path();
        try {
            return path != null && Files.isDirectory(path) && Files.isWritable(path)
                    ? GitignoreAnswer.record(path, Boolean.TRUE.equals(usesGitignore))
                    : () -> {};
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        }
    }

    private PushReport publish(PushRequest request, PushSupervisor supervisor, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return run(
                request,
                supervisor,
                listener,
                /* isDryRun= */ false,
                (folder, push, scan, review, lookups) -> {
                    review.enforce();
                    review.publicAlready().ifPresent(push::warn);
                    push.store(scan);
                    push.checkQuotas(scan, quotas, lookups, folder.countHoldings());
                    Checkout former = review.folder().checkout();
                    if (former != null)
                        history.keepSuperseded(
                                folder.artifact(), former, review.folder().changes());
                    PublishedVersion published;
                    // This machine may subscribe to the tag, and hear of the version before the tracker has answered.
                    try (Library.Registration _ = trees.expect(scan.body())) {
                        published = request.readers().isEmpty()
                                ? push.publish(scan, review, artifacts.moves(), lookups.permitIfFresh(), push.salt())
                                : publishTo(request.readers(), request.target(), push, scan, review);
                        push.serve(scan, published);
                    }
                    review.remember();
                    if (!request.has(Flag.MOVE))
                        history.pushed(published.version(), push.metadata().index(), scan.modes(), listener);
                    listener.on(new AgentEvent.Published(
                            published.version().reference().toString()));
                    push.flush(published);
                    push.cache(scan);
                    if (!request.readers().isEmpty() && !push.salt().equals(Optional.of(FUTURE_SALT)))
                        addReaders(request, published.version());
                    push.advise(published);
                    return push.report(scan, published, review.publicAlready().isPresent());
                });
    }

    /** The same push, stopped after its review. */
    public PushPreview preview(
            PushRequest request, PushSupervisor supervisor, PushPreview.EntryListener entries, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return run(
                request,
                supervisor,
                listener,
                /* isDryRun= */ true,
                (_, push, scan, review, _) -> {
                    review.publicAlready().ifPresent(push::warn);
                    review.folder().index().entries().forEach(entry -> entries.listed(ListedEntry.of(entry)));
                    TreeChanges.Builder changes = new TreeChanges.Builder();
                    review.folder().changes().forEach(changes::add);
                    return new PushPreview(
                            scan.summary(), changes.build(), review.review().findings());
                });
    }

    private interface AfterReview<T> {
        T run(LocalFolder folder, Push push, ScanResult scan, PushReview review, PushLookups lookups)
                throws AgentException, IOException, InterruptedException;
    }

    private <T> T run(
            PushRequest request,
            PushSupervisor supervisor,
            AgentListener listener,
            boolean isDryRun,
            AfterReview<T> rest)
            throws AgentException, IOException, InterruptedException {
        PushTarget target = request.target();
        ScanOptions listing = FolderScans.like(request.options())
                .withRehash(request.has(Flag.REHASH))
                .usingGitignore(request.usesGitignore());
        MountedFolders.requireNone(Path.of(request.path()), listing, "pushed");
        history.recover(Path.of(request.path()), listener); // a file that is still displaced would count as deleted
        LocalFolder folder = folderOf(request);
        PushLookups lookups =
                new PushLookups(target, artifacts.moves(), shrinkGuard, quotas, _ -> saltFor(request), clock);
        supervisor.examineTag(lookups::current);
        PeerName signer = lookups.permit().signer();
        Optional<String> salt = lookups.salt();
        boolean isChained = chains.isChained(target.tag(), lookups.current());
        if (isChained) ChainWriter.requireNoStrategy(target);
        try (KeyedLock.Held _ = folder.lock();
                Checkout checkout = folder.open().orElse(null);
                Push push = new Push(
                        trees,
                        formerVersions,
                        isChained ? chains : null,
                        history::makeRoom,
                        request,
                        folder.path(),
                        salt,
                        supervisor,
                        listener)) {
            if (checkout == null && !isDryRun && !request.has(Flag.MOVE))
                GitignoreReview.beforeFirstPush(request, folder.path(), listing);
            ScanResult scan = push.scan(checkout == null ? listing : checkout.carryInto(listing), checkout, isDryRun);
            try (ScannedFolder scanned =
                    new ScannedFolder(folder.path(), tagOf(target), scan, push.metadata(), checkout)) {
                PushReview review = new PushReview(
                        new Disclosure(privateFolders(), scanned, request),
                        new TagComparison(scanned, trees.workingCopies(), signer, formerVersions),
                        lookups::rolledBack);
                review.examine(lookups.current(), salt.isPresent(), supervisor.kind() != null);
                supervisor.review(scan.summary(), scanned::changes, review.review());
                return rest.run(folder, push, scan, review, lookups);
            }
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        } catch (StoreException e) {
            throw request.options().snapshot() && !request.has(Flag.MOVE) ? SnapshotAdvice.withAlternatives(e) : e;
        }
    }

    private Optional<String> saltFor(PushRequest request) throws AgentException {
        boolean becomesPrivate = !request.readers().isEmpty()
                && artifacts
                        .readers()
                        .find(artifactOf(request.target()).latest())
                        .isEmpty();
        return becomesPrivate
                ? Optional.of(FUTURE_SALT)
                : artifacts.readers().saltForPush(request.target().reference());
    }

    /**
     * Takes access away after the checks and before the version, so that only the request's readers ever get it. New readers of a private
     * artifact are added later, since they can read its former versions too.
     */
    private PublishedVersion publishTo(
            List<String> readers, PushTarget target, Push push, ScanResult scan, PushReview review)
            throws AgentException, IOException, InterruptedException {
        ArtifactId artifact = artifactOf(target);
        Optional<List<String>> former = artifacts.readers().findNames(artifact.latest());
        List<String> dropped = former.orElse(List.of()).stream()
                .filter(name -> readers.stream().noneMatch(name::equalsIgnoreCase))
                .toList();
        if (former.isEmpty()) artifacts.readers().replace(artifact.latest(), readers);
        for (String name : dropped) artifacts.readers().remove(artifact.latest(), name);
        try {
            Optional<String> salt = artifacts.readers().saltForPush(target.reference());
            if (salt.isEmpty())
                throw ErrorCode.READERS_NOT_FOUND.exception(
                        "the tracker has lost them again", Advice.toRepeat("repeat the command"));
            return push.publish(scan, review, artifacts.moves(), /* permit= */ null, salt);
        } catch (AgentException e) {
            if (former.isEmpty()) throw Readers.afterChange(e);
            throw dropped.isEmpty()
                    ? e
                    : e.reworded(
                            String.join(", ", dropped) + " can no longer read it, but the next step failed: "
                                    + e.getMessage(),
                            e.advice());
        }
    }

    private void addReaders(PushRequest request, ArtifactVersion published) throws AgentException {
        try {
            artifacts.readers().replace(artifactOf(request.target()).latest(), request.readers());
        } catch (AgentException e) {
            throw e.reworded(
                    published.reference() + " is published, but its new readers are not set: " + e.getMessage(),
                    e.advice());
        }
    }

    /** The tag that a push moves, with its owner. */
    public Reference tagOf(PushTarget target) {
        return artifacts.withOwner(target.reference());
    }

    /** The version of that tag, unverified; null if there is none. */
    public @Nullable SignedVersion currentVersion(PushTarget target) throws AgentException {
        return TrackerProblems.explaining(() -> Optional.ofNullable(shrinkGuard.current(target)))
                .orElse(null);
    }

    /** The writer of the target's chain; empty unless its tag follows one. */
    public Optional<ChainWriter> chainOf(PushTarget target) throws AgentException, IOException {
        return chains.isChained(target.tag(), currentVersion(target)) ? Optional.of(chains) : Optional.empty();
    }

    private ArtifactId artifactOf(PushTarget target) {
        return artifacts.withOwner(target.reference()).artifact();
    }

    private LocalFolder folderOf(PushRequest request) throws AgentException, IOException {
        Path path = Path.of(request.path());
        if (!Files.exists(path)) {
            throw ErrorCode.FILE_NOT_FOUND.exception("no such file or folder: " + path, "check the path");
        }
        Path source = RealPaths.of(path);
        // An import moves the folder that it has filled in the home.
        if (!request.has(Flag.MOVE) && OwnFiles.hold(source)) {
            throw ErrorCode.FILE_REFUSED.exception(
                    source + " belongs to Fileswarm itself and may hold keys", "name another file or folder");
        }
        return new LocalFolder(trees, source, artifactOf(request.target()));
    }
}
