package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.model.Scope;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.LinkPolicy;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.PushReport;
import dev.fileswarm.agent.service.PushRequest;
import dev.fileswarm.agent.service.RolloutRequest;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.sharing.tree.share.TreePublisher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Downloads a revision from the hub and pushes it as a snapshot.
 *
 * <p>Imports of one commit add up: a later one keeps the files of the earlier one and takes over its tags.
 */
public final class Importer {
    /** Overrides the repository's own {@code .fileswarmignore} files. */
    private static final List<String> EXCLUDE_NOTHING = List.of("!*");

    private final HubClient hub;
    private final TreesService trees;
    private final PeerName self;
    private final Path importsFolder;
    private final Path storeFolder;
    private final ImportListener listener;

    /**
     * Creates an importer for one home.
     *
     * @param importsFolder holds unfinished downloads, and should be on the file system of the store
     */
    public Importer(
            HubClient hub,
            TreesService trees,
            PeerName self,
            Path importsFolder,
            Path storeFolder,
            ImportListener listener) {
        this.hub = hub;
        this.trees = trees;
        this.self = self;
        this.importsFolder = importsFolder;
        this.storeFolder = storeFolder;
        this.listener = listener;
    }

    /** Imports the files that the filter selects into an artifact of the given scope. After a failure, another call resumes the download. */
    public ImportReport run(HubSource source, PathFilter filter, Strategy strategy, Scope scope)
            throws AgentException, IOException, InterruptedException {
        HubRepository repository = source.repository();
        trees.checkRollout(new RolloutRequest(
                repository.artifactName().toString(), source.tag().name(), strategy));
        try (ImportFolder folder = ImportFolder.lock(importsFolder, repository)) {
            EarlierImports earlier = EarlierImports.find(trees, storeFolder, self + "/" + repository.artifactName());
            HubClient.Revision revision = resolve(source, scope);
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
                TagChange change = move(source.tag().name(), version, strategy);
                folder.delete();
                return selection.report(version, /* created= */ false, change.counter(), commit, 0);
            }

            Provenance provenance =
                    new Provenance(repository, commit, !selection.omitted().isEmpty());
            long receivedBytes = new CommitDownload(hub, provenance, selection.included(), listener)
                    .into(folder, earlier.likeliestFor(repository, commit));
            if (provenance.isPartial()) OmittedFiles.write(folder.path(), selection.omitted());
            CommitListing.write(folder.path(), files, revision.info());
            requirePushable(folder.path(), selection.included());
            PushReport pushed = push(source, provenance, folder.path(), strategy);
            if (pushed.warning() != null) listener.warn(pushed.warning());
            folder.delete();
            if (same.isPresent()) supersede(same.get().version(), pushed.version(), strategy);
            return selection.report(pushed.version(), pushed.created(), pushed.counter(), commit, receivedBytes);
        }
    }

    private HubClient.Revision resolve(HubSource source, Scope scope)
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
    private static void requirePushable(Path folder, List<HubFile> files)
            throws AgentException, IOException, InterruptedException {
        Set<String> pushed = new HashSet<>();
        TreeScanner.dryRun(
                folder,
                TreePublisher.scanOptions(EXCLUDE_NOTHING, LinkPolicy.INSIDE_ONLY),
                entry -> pushed.add(entry.path()));
        for (HubFile file : files) {
            if (pushed.contains(file.path())) continue;
            throw new AgentException(
                    ErrorCode.NAME_REFUSED,
                    "an artifact cannot have a file named " + TreePaths.quote(file.path()),
                    "leave it out with --exclude; the other files are not downloaded again");
        }
    }

    private PushReport push(HubSource source, Provenance provenance, Path folder, Strategy strategy)
            throws AgentException, IOException, InterruptedException {
        PushRequest request = new PushRequest(
                folder.toString(),
                source.repository().artifactName() + ":" + source.tag(),
                source.repository() + "@" + provenance.commit(),
                EXCLUDE_NOTHING,
                LinkPolicy.INSIDE_ONLY,
                /* snapshot= */ true,
                /* rehash= */ false,
                provenance.attributes(),
                /* move= */ true,
                strategy,
                /* allowEmpty= */ false,
                /* strict= */ false);
        // The files have the hub's hashes, so warnings about their content would mislead.
        return trees.push(request, event -> {
            if (!(event instanceof AgentEvent.Warning)) listener.on(event);
        });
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
