package dev.fileswarm.agent.huggingface.client;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.bucket.imports.Draft;
import dev.fileswarm.agent.bucket.imports.EarlierImports;
import dev.fileswarm.agent.bucket.imports.ImportFolder;
import dev.fileswarm.agent.bucket.imports.ImportListener;
import dev.fileswarm.agent.bucket.imports.ImportReport;
import dev.fileswarm.agent.bucket.imports.ImportSelection;
import dev.fileswarm.agent.bucket.imports.Importer;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Downloads a revision from the hub, and pushes it as a snapshot.
 *
 * <p>Imports of one commit add up: a later one keeps the files of the earlier one and takes over its tags.
 */
public final class HubImport {
    private final Importer importer;
    private final ImportListener listener;
    private final HubClient hub;
    private final HubSource source;

    public HubImport(Importer importer, HubClient hub, HubSource source) {
        this.importer = importer;
        this.listener = importer.listener();
        this.hub = hub;
        this.source = source;
    }

    /** Imports the files that the filter selects into an artifact of the given scope. After a failure, another call resumes the download. */
    public ImportReport run(PathFilter filter, Strategy strategy, Scope scope)
            throws AgentException, IOException, InterruptedException {
        HubRepository repository = source.repository();
        PushTarget target = new PushTarget(null, repository.artifactName(), source.tag(), strategy);
        try (ImportFolder folder = importer.begin(target)) {
            EarlierImports earlier = importer.earlier(target);
            HubClient.Revision revision = resolve(scope);
            String commit = revision.commit();
            List<HubFile> files = hub.list(repository, commit).stream()
                    // An import that was uploaded to the hub has a listing, which the new one replaces.
                    .filter(file -> !file.path().equals(CommitListing.PATH))
                    .toList();
            ImportSelection review = importer.reviewSelection();
            files.forEach(file -> review.see(file.path()));
            review.enforce();
            Optional<EarlierImports.Snapshot> same = earlier.snapshots().stream()
                    .filter(snapshot -> Provenance.isImportOf(snapshot.version(), repository, commit))
                    .findFirst();
            Selection selection = Selection.of(source, files, filter, same);
            List<String> paths =
                    selection.included().stream().map(HubFile::path).toList();

            if (same.isPresent()
                    && same.get().version().scope().equals(scope)
                    && Files.exists(same.get().folder().resolve(CommitListing.PATH))
                    && paths.stream().allMatch(same.get()::has)) {
                TagChange change = importer.reuse(same.get(), target);
                folder.delete();
                return selection.report(
                        same.get().version(), /* created= */ false, change.moved(), change.counter(), commit, 0);
            }

            Provenance provenance =
                    new Provenance(repository, commit, !selection.omitted().isEmpty());
            long receivedBytes = new CommitDownload(hub, provenance, selection.included(), listener)
                    .into(folder, likeliestFolders(same, earlier));
            if (provenance.isPartial()) OmittedFiles.write(folder.path(), selection.omitted());
            CommitListing.write(folder.path(), files, revision.info());
            Draft draft = new Draft(
                    folder.path(),
                    paths,
                    repository + "@" + commit,
                    provenance.attributes(),
                    SymbolicLinkPolicy.INSIDE_ONLY,
                    /* isVouchedFor= */ true);
            PushReport pushed = importer.push(draft, target);
            folder.delete();
            if (same.isPresent()) importer.supersede(same.get().version(), pushed.version(), strategy);
            return selection.report(
                    pushed.version(), pushed.created(), pushed.moved(), pushed.counter(), commit, receivedBytes);
        }
    }

    private HubClient.Revision resolve(Scope scope) throws AgentException, IOException, InterruptedException {
        HubClient.Revision revision = hub.resolve(source);
        HubRepository repository = source.repository();
        if (HubSource.isCommit(source.revision()) && !source.revision().equals(revision.commit())) {
            throw HubHttp.invalidAnswer("it describes another commit than " + source.revision());
        }

        if (!scope.isPrivate() && (revision.isPrivate() || revision.isGated())) {
            importer.reviewPrivateSource(repository + " is " + (revision.isPrivate() ? "private" : "gated")
                    + " on the hub, but every machine and every user of a gateway could read it once it is imported");
        }
        if (HubRepository.isValidId(revision.id()) && !revision.id().equalsIgnoreCase(repository.id())) {
            listener.note(Advice.of("the hub now calls this repository " + revision.id()
                    + "; gateways will serve this import only as " + repository.id()));
        }
        return revision;
    }

    /** The folders to search for a commit's files. Each candidate file is hashed, so only the two likeliest count. */
    private static List<Path> likeliestFolders(Optional<EarlierImports.Snapshot> same, EarlierImports earlier) {
        return Stream.concat(same.stream(), earlier.snapshots().stream().limit(1))
                .map(EarlierImports.Snapshot::folder)
                .distinct()
                .toList();
    }
}
