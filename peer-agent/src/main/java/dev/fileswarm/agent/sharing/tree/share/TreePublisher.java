package dev.fileswarm.agent.sharing.tree.share;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.LeftFile;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.sharing.artifact.Artifacts;
import dev.fileswarm.agent.swarm.library.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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
        try (Push push = new Push(trees, patchBases, request, target, source, salt, listener)) {
            ScanResult scan = push.scan(listing);
            String shrinkage = push.review(scan.summary(), shrinkGuard);
            push.store(scan);
            push.checkQuotas(scan, quotas, replacedHoldings(target, source));
            PublishedVersion published;
            // This machine may subscribe to the tag, and hear of the version before the tracker has answered.
            try (Library.Registration _ = trees.expect(scan.body())) {
                published = push.publish(scan, artifacts.moves());
                push.serve(scan, published);
            }
            push.cache();
            push.advise(published);
            return push.report(scan, published, shrinkage);
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        } catch (StoreException e) {
            throw request.snapshot() && !request.move() ? SnapshotAdvice.withAlternatives(e) : e;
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
}
