package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.PushReport;
import dev.fileswarm.agent.service.PushRequest;
import dev.fileswarm.agent.service.PushTarget;
import dev.fileswarm.agent.service.PushWarnings;
import dev.fileswarm.agent.service.RolloutRequest;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.sharing.s3.ObjectStore;
import dev.fileswarm.agent.sharing.tree.share.TreePublisher;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Downloads a revision from the hub, or a prefix from a bucket, and pushes it as a snapshot.
 *
 * <p>Imports of one commit add up: a later one keeps the files of the earlier one and takes over its tags.
 */
public final class Importer {
    /** Overrides the repository's own {@code .fileswarmignore} files. */
    private static final List<String> EXCLUDE_NOTHING = List.of("!*");

    private final TreesService trees;
    private final PeerName self;
    private final Path importsFolder;
    private final Path storeFolder;
    private final boolean isStrict;
    private final ImportListener listener;

    /**
     * Creates an importer for one home.
     *
     * @param importsFolder holds unfinished downloads, and should be on the file system of the store
     * @param isStrict whether every safety warning of a push is shown, and fails the import
     */
    public Importer(
            TreesService trees,
            PeerName self,
            Path importsFolder,
            Path storeFolder,
            boolean isStrict,
            ImportListener listener) {

        this.trees = trees;
        this.self = self;
        this.importsFolder = importsFolder;
        this.storeFolder = storeFolder;
        this.isStrict = isStrict;
        this.listener = listener;
    }

    /** Imports the files that the filter selects into an artifact of the given scope. After a failure, another call resumes the download. */
    public ImportReport run(HubClient hub, HubSource source, PathFilter filter, Strategy strategy, Scope scope)
            throws AgentException, IOException, InterruptedException {
        HubRepository repository = source.repository();
        trees.checkRollout(new RolloutRequest(
                repository.artifactName().toString(), source.tag().name(), strategy));
        try (ImportFolder folder = ImportFolder.lock(importsFolder, repository.artifactName())) {
            EarlierImports earlier = EarlierImports.find(trees, storeFolder, self + "/" + repository.artifactName());
            HubClient.Revision revision = resolve(hub, source, scope);
            String commit = revision.commit();
            List<HubFile> files = hub.list(repository, commit).stream()
                    // An import that was uploaded to the hub has a listing, which the new one replaces.
                    .filter(file -> !file.path().equals(CommitListing.PATH))
                    .toList();
            Optional<EarlierImports.Snapshot> same = earlier.ofCommit(repository, commit);
            Selection selection = Selection.of(source, files, filter, same);

            if (same.isPresent()
                    && same.get().version().scope().equals(scope)
                    && Files.exists(same.get().folder().resolve(CommitListing.PATH))
                    && selection.included().stream().allMatch(same.get()::has)) {
                ArtifactVersion version = same.get().version();
                ScanOptions everything = ScanOptions.DEFAULT.withExcludes(EXCLUDE_NOTHING);
                reviewVouched(TreeScanner.dryRun(same.get().folder(), everything, _ -> {}), scope);
                TagChange change = move(source.tag().name(), version, strategy);
                TagChange.warningAbout(change.superseded()).ifPresent(listener::warn);
                folder.delete();
                return selection.report(version, /* created= */ false, change.moved(), change.counter(), commit, 0);
            }

            Provenance provenance =
                    new Provenance(repository, commit, !selection.omitted().isEmpty());
            long receivedBytes = new CommitDownload(hub, provenance, selection.included(), listener)
                    .into(folder, earlier.likeliestFor(repository, commit));
            if (provenance.isPartial()) OmittedFiles.write(folder.path(), selection.omitted());
            CommitListing.write(folder.path(), files, revision.info());
            Draft draft = new Draft(
                    folder.path(),
                    selection.included().stream().map(HubFile::path).toList(),
                    repository + "@" + commit,
                    provenance.attributes(),
                    LinkPolicy.INSIDE_ONLY,
                    /* isVouchedFor= */ true);
            PushReport pushed =
                    push(draft, new PushTarget(null, repository.artifactName(), source.tag(), strategy), scope);
            folder.delete();
            if (same.isPresent()) supersede(same.get().version(), pushed.version(), strategy);
            return selection.report(
                    pushed.version(), pushed.created(), pushed.moved(), pushed.counter(), commit, receivedBytes);
        }
    }

    /** The same for the objects below a prefix, or for a version in an archive. */
    public ImportReport run(ObjectStore store, BucketPath source, PathFilter filter, PushTarget target, Scope scope)
            throws AgentException, IOException, InterruptedException {
        String artifact = Objects.requireNonNullElse(target.owner(), self) + "/" + target.name();
        trees.checkRollout(new RolloutRequest(artifact, target.tag().name(), target.strategy()));
        try (ImportFolder folder = ImportFolder.lock(importsFolder, target.name())) {
            List<Path> snapshots = EarlierImports.find(trees, storeFolder, artifact).snapshots().stream()
                    .map(EarlierImports.Snapshot::folder)
                    .limit(2)
                    .toList();
            BucketImport.Result gathered =
                    new BucketImport(store, source, filter, folder, listener).run(scope, snapshots);
            PushReport pushed = push(gathered.draft(), target, scope);
            folder.delete();
            return new ImportReport(
                    pushed.version(),
                    pushed.created(),
                    pushed.moved(),
                    pushed.counter(),
                    null,
                    gathered.draft().paths().size(),
                    gathered.omittedFiles(),
                    gathered.receivedBytes());
        }
    }

    private HubClient.Revision resolve(HubClient hub, HubSource source, Scope scope)
            throws AgentException, IOException, InterruptedException {
        HubClient.Revision revision = hub.resolve(source);
        HubRepository repository = source.repository();
        if (HubSource.isCommit(source.revision()) && !source.revision().equals(revision.commit())) {
            throw HubHttp.invalidAnswer("it describes another commit than " + source.revision());
        }
        if (!scope.isPrivate() && (revision.isPrivate() || revision.isGated())) {
            listener.warn(
                    repository + " is " + (revision.isPrivate() ? "private" : "gated")
                            + " on the hub, but every member and every user of a gateway can read it once it is imported; --readers prevents that");
        }
        if (HubRepository.isValidId(revision.id()) && !revision.id().equalsIgnoreCase(repository.id())) {
            listener.note(Advice.of("the hub now calls this repository " + revision.id()
                    + "; gateways will serve this import only as " + repository.id()));
        }
        return revision;
    }

    /** A push silently skips names such as {@code .git}, and some file systems merge names that differ only by case. */
    private static ScanSummary requirePushable(Draft draft) throws AgentException, IOException, InterruptedException {
        Set<String> pushed = new HashSet<>();
        ScanSummary summary = TreeScanner.dryRun(
                draft.root(),
                TreePublisher.scanOptions(EXCLUDE_NOTHING, draft.links()),
                entry -> pushed.add(entry.path()));
        for (String path : draft.paths()) {
            if (pushed.contains(path)) continue;
            throw new AgentException(
                    ErrorCode.NAME_REFUSED,
                    "an artifact cannot have a file named " + TreePaths.quote(path),
                    "leave it out with --exclude; the other files are not downloaded again");
        }
        return summary;
    }

    /** Files that have their source's hashes are as their authors meant them, but the selection may still lack a shard. */
    private void reviewVouched(ScanSummary files, Scope scope) throws AgentException {
        List<String> warnings = isStrict
                ? PushWarnings.ofFiles(files, scope.isPrivate())
                : PushWarnings.ofMissingShards(files).stream().toList();
        warnings.forEach(listener::warn);
        if (isStrict && !warnings.isEmpty()) throw unsafe();
    }

    private static AgentException unsafe() {
        return new AgentException(
                ErrorCode.UNSAFE_PUSH,
                "nothing was imported, because the files fail a safety check",
                "fix the source or the patterns, or import without --strict; unchanged files are not downloaded again");
    }

    private PushReport push(Draft draft, PushTarget target, Scope scope)
            throws AgentException, IOException, InterruptedException {
        ScanSummary files = requirePushable(draft);
        if (draft.isVouchedFor()) reviewVouched(files, scope);
        PushRequest request = new PushRequest(
                draft.root().toString(),
                target.reference().toString(),
                draft.message(),
                EXCLUDE_NOTHING,
                draft.links(),
                /* snapshot= */ true,
                /* rehash= */ false,
                draft.attributes(),
                /* move= */ true,
                target.strategy(),
                /* allowEmpty= */ false,
                isStrict,
                null);
        PushReport pushed;
        try {
            pushed = trees.push(request, event -> {
                if (isStrict || !draft.isVouchedFor() || !(event instanceof AgentEvent.Warning)) listener.on(event);
            });
        } catch (AgentException e) {
            throw e.is(ErrorCode.UNSAFE_PUSH) ? unsafe() : e;
        }
        if (draft.isVouchedFor() && pushed.warning() != null) listener.warn(pushed.warning());
        TagChange.warningAbout(pushed.superseded()).ifPresent(listener::warn);
        return pushed;
    }

    /** Without a strategy, a rollout of the same version stays as it is. */
    private TagChange move(String tag, ArtifactVersion version, Strategy strategy)
            throws AgentException, IOException, InterruptedException {
        if (strategy.equals(Strategy.NONE)) return trees.tag(version.reference(), tag, /* allowEmpty= */ true);
        return trees.startRollout(new RolloutRequest(version.reference(), tag, strategy), /* allowEmpty= */ true);
    }

    /** The other tags keep only the batch size, because they have other subscribers and no command waits for them. */
    private void supersede(ArtifactVersion smaller, ArtifactVersion larger, Strategy strategy)
            throws AgentException, IOException, InterruptedException {
        if (smaller.number() == larger.number()) return;
        for (ArtifactTag tag : trees.tags(smaller.reference())) {
            if (tag.version() == smaller.number())
                move(tag.name(), larger, Strategy.NONE.keepingBatchOf(strategy.attributes()));
        }
        listener.note(Advice.of("v" + larger.number() + " has all files of v" + smaller.number()
                        + "; to free that version's space: ")
                .command("rm " + smaller.reference()));
    }
}
