package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.CutStreams;
import dev.fileswarm.agent.content.tree.scan.LikelySecrets;
import dev.fileswarm.agent.content.tree.scan.MisspeltPatterns;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.peer.delta.ZstdLibrary;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ExpectedLoss;
import dev.fileswarm.agent.service.artifact.GitignoreReview;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.RollbackGuard;
import dev.fileswarm.agent.service.artifact.ShrinkGuard;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All checks of one push, whoever has started it. Not thread-safe. */
public final class PushReview {
    /** Asks the tracker for the tag's versions that were rolled back. */
    public interface Rollbacks {
        List<ArtifactVersion> find() throws AgentException, IOException, InterruptedException;
    }

    private static final long MAX_UNPACKED_FILE_BYTES = 64 << 20;

    private final PushRequest request;
    private final Rollbacks rollbacks;
    private final Disclosure disclosure;
    private final TagComparison comparison;
    private final Allowances allowances;
    private final Review review;
    private Optional<String> publicAlready = Optional.empty();
    private Lineage base = Lineage.NONE;
    private long comparedVersion;

    public PushReview(Disclosure disclosure, TagComparison comparison, Rollbacks rollbacks) throws IOException {
        this.rollbacks = rollbacks;
        this.request = disclosure.request();
        this.disclosure = disclosure;
        this.comparison = comparison;
        this.allowances = disclosure.privateFolders().copies().allowances();
        this.review = allowances.reviewPush(folder().path(), folder().artifact(), request.allowed());
    }

    /**
     * Runs the checks, given the tag's version or null.
     *
     * @param isWatched whether a watch pushes what arrives too late for this version
     */
    public void examine(@Nullable SignedVersion current, boolean isPrivate, boolean isWatched)
            throws AgentException, IOException, InterruptedException {
        boolean isSync = SyncMark.in(request.attributes()) != SyncMark.NONE;
        ArtifactVersion replaced = current == null ? null : ArtifactVersion.of(current);
        ScanSummary scan = folder().summary();
        // A moved folder is a temporary one, which has no record.
        if (!request.has(Flag.MOVE)) {
            // A sync asks by itself.
            if (!isSync)
                new GitignoreReview(
                                review,
                                folder().path(),
                                FolderScans.like(request.options()).usingGitignore(request.usesGitignore()))
                        .findAmong(folder().changes()
                                .filter(pair -> ScannedFolder.isNew(pair) && !(pair.any() instanceof TreeEntry.Folder))
                                .map(pair -> pair.any().path()));
            // A sync publishes whatever is dropped into its folder, and its members may not be those of the other
            // artifact.
            disclosure.findPrivateFiles(review, isPrivate, isSync);
            disclosure.findNestedCopy(review);
            disclosure.findLeftOutFiles(review, isPrivate);
            findMisspeltIgnoreLines();
            if (isPrivate && (current == null || !request.readers().isEmpty() || scan.isSingleFile()))
                publicAlready = disclosure.ofPublicFiles();
            // The answer holds for the later versions. The later edits of a sync are private in any case.
            if (current == null && !isSync && !request.readers().isEmpty())
                publicAlready.ifPresent(text -> review.add(
                        Kind.PUBLIC,
                        text,
                        Advice.of(
                                "first make that artifact private or withdraw that offer, or leave these files out")));
            if (current == null && request.has(Flag.DEFAULT_NAME))
                comparison
                        .ofForgottenName()
                        .ifPresent(text -> review.add(Kind.NAME, text, Advice.of("name the artifact")));
            base = compareWith(replaced);
        }

        findRolledBackFiles(replaced);
        if (isWatched) scan = scan.withLateChanges(PathSample.NONE);
        // The readers have the files of the base already, unless its version was taken back.
        boolean hasPublishedBase = replaced != null && (isSync || folder().isBuiltOnBy(replaced));
        Checkout checkout = folder().checkout();
        if (hasPublishedBase && checkout != null) noteSharedFiles(checkout.base());
        review.addFiles(withoutOwn(hasPublishedBase ? scan.suspecting(folder().changedPaths()) : scan), isPrivate);

        findCutStream(review, request, scan);

        // A sync counts its deletions by itself.
        ExpectedLoss expected = isSync ? ExpectedLoss.ANY : ExpectedLoss.NONE;
        if (replaced != null
                && ShrinkGuard.compare(scan, replaced.files(), replaced.size(), expected, "")
                        .isPresent()) expected = comparison.weightsReplacedIn(replaced);
        ShrinkGuard.check(review, request, scan, current, expected);
    }

    /** Tells the review of the restricted files that the base has too. */
    private void noteSharedFiles(BaseFiles shared) throws IOException {
        for (String path : folder().summary().restricted().paths()) {
            TreeEntry former = shared.index().isSingleFile()
                    ? shared.index().entries().iterator().next()
                    : shared.index().find(path).orElse(null);
            Path location = shared.index().isSingleFile()
                    ? folder().path()
                    : PathNames.current().locate(folder().path(), path);
            if (former instanceof TreeEntry.File file)
                shared.identities()
                        .get(file.number())
                        .ifPresent(identity ->
                                review.noteSharedFile(path, LikelySecrets.isSavedByTool(location, identity)));
        }
    }

    /** Examines piped input, and a named file that is quick to read. A failed dump is mostly small. */
    public static void findCutStream(Review review, PushRequest request, ScanSummary scan) throws IOException {
        if (!scan.isSingleFile() || scan.incomplete().count() > 0) return;
        if (!request.has(Flag.MOVE) && scan.totalFileBytes() > MAX_UNPACKED_FILE_BYTES) return;
        String subject = request.has(Flag.MOVE) ? "the input" : request.path();
        new CutStreams(ZstdLibrary::isAvailable)
                .find(Path.of(request.path()))
                .ifPresent(what -> review.add(
                        Kind.INCOMPLETE,
                        "the " + what + " in " + subject + " is empty or cut short",
                        Advice.of("check that the program that writes it has not failed")));
    }

    /** Looks only at new paths, since the readers have the others already. */
    private void findMisspeltIgnoreLines() throws IOException {
        MisspeltPatterns lines = MisspeltPatterns.ofIgnoreFile(folder().path());
        if (!lines.hasCandidates()) return;
        folder().changes()
                .filter(ScannedFolder::isNew)
                .map(EntryPair::any)
                .forEach(entry -> lines.see(entry.path(), entry instanceof TreeEntry.Folder, /* isAffected= */ true));
        lines.foundIn(folder().path())
                .forEach((line, meant) -> review.add(
                        Kind.NAME,
                        PathSample.NONE.with(meant),
                        names -> "the line " + TreePaths.quote(line) + " of " + ScanOptions.IGNORE_FILE
                                + " matches nothing, and " + names + " would be published",
                        Advice.of("correct that line")));
    }

    /** A rollback changes a synced folder too, so only an edit brings the files back there. */
    private void findRolledBackFiles(@Nullable ArtifactVersion current)
            throws AgentException, IOException, InterruptedException {
        if (current != null
                && !current.tree().equals(folder().tree())
                && SyncMark.in(request.attributes()) == SyncMark.NONE)
            RollbackGuard.check(review, folder().tree(), rollbacks.find());
    }

    /** Fileswarm has set the modes of an import and of a piped file, and a hub's files are no secrets of this machine. */
    private ScanSummary withoutOwn(ScanSummary scan) {
        if (!request.has(Flag.MOVE)) return scan;
        return scan.withSecrets(
                request.has(Flag.VOUCHED_FOR) ? PathSample.NONE : scan.likelySecrets(), PathSample.NONE);
    }

    /** Takes the findings of further checks. */
    public Review review() {
        return review;
    }

    /** Fails if the request does not allow a finding. */
    public void enforce() throws Refusal {
        boolean startsSync = comparedVersion == 0 && SyncMark.in(request.attributes()) == SyncMark.AUTOMATIC;
        review.enforce(startsSync ? "synced" : "pushed");
    }

    /** The same for another writer's version, if the tag has moved since {@link #examine}. */
    public void enforceAgainst(ArtifactVersion current) throws AgentException, IOException, InterruptedException {
        if (current.number() == comparedVersion || request.has(Flag.MOVE)) return;
        compareWith(current);
        findRolledBackFiles(current);
        enforce();
    }

    /** Stores what the user has allowed. Call it once the version is published. */
    public void remember() {
        allowances.rememberPush(folder().path(), folder().artifact(), review);
    }

    private Lineage compareWith(@Nullable ArtifactVersion current)
            throws AgentException, IOException, InterruptedException {
        comparedVersion = current == null ? 0 : current.number();
        return comparison.with(current, request, review);
    }

    public ScannedFolder folder() {
        return disclosure.folder();
    }

    /** A warning if the readers of this push do not protect its files, which it cannot change. */
    public Optional<String> publicAlready() {
        return publicAlready;
    }

    /** The versions that the new one builds on. */
    public Lineage base() {
        return base;
    }
}
