package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.artifact.TagReading;
import dev.fileswarm.agent.connectivity.Connectivity;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.download.tree.LossWatch;
import dev.fileswarm.agent.download.tree.LostVersions;
import dev.fileswarm.agent.download.tree.TreeEstimates;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.folder.served.ServedCopyChecks;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.served.TreeRemover;
import dev.fileswarm.agent.history.link.GuestLinkSubjects;
import dev.fileswarm.agent.history.restore.History;
import dev.fileswarm.agent.push.ChainWriter;
import dev.fileswarm.agent.push.TreePublisher;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.artifact.PruneReport;
import dev.fileswarm.agent.service.artifact.PushPreview;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.artifact.SyncPreview;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.artifact.WriterChange;
import dev.fileswarm.agent.service.download.FetchEstimate;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.UpdatePreview;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.PruneListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The agent's side of {@link TreesService}. */
@NullMarked
record Trees(
        SharedTrees shared,
        TreePublisher publisher,
        TreeRemover remover,
        KeptFolders watched,
        Artifacts artifacts,
        TreeIndexes indexes,
        TreeEstimates estimates,
        History history,
        GuestLinkSubjects links,
        LostVersions lostVersions,
        DuplicateIdentity duplicate,
        Connectivity connectivity)
        implements TreesService {
    @Override
    public PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        Instant start = Instant.now();
        PushReport report = watched.push(request, listener);
        history.noteLinks(report.version(), start, listener);
        duplicate.awaitWarning().map(AgentEvent.Note::new).ifPresent(listener::on);
        connectivity
                .checkSubscribers(report.version(), request.target().tag())
                .map(AgentEvent.Note::new)
                .ifPresent(listener::on);
        return report;
    }

    @Override
    public WatchStatus sync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return watched.sync(request, listener);
    }

    @Override
    public SyncPreview previewSync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return watched.syncs().preview(request, watched.list(), listener);
    }

    @Override
    public void reviewSync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        watched.syncs().review(request, watched.list(), listener);
    }

    @Override
    public List<WatchStatus> watches() {
        return watched.list();
    }

    @Override
    public PushPreview previewPush(PushRequest request, PushPreview.EntryListener entries, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return watched.watches().preview(request, entries, listener);
    }

    @Override
    public UpdatePreview previewUpdate(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return estimates.preview(request, listener);
    }

    @Override
    public List<FolderStatus> folders() {
        return shared.workingCopies().list();
    }

    @Override
    public Map<String, List<String>> conflicts() {
        return shared.workingCopies().conflicts();
    }

    @Override
    public List<FolderStatus> foldersAt(String path) throws IOException {
        return Files.exists(Path.of(path)) ? shared.workingCopies().listAt(RealPaths.of(Path.of(path))) : List.of();
    }

    @Override
    public TreeChanges edits(FolderStatus folder) throws AgentException, IOException, InterruptedException {
        return shared.workingCopies().edits(folder);
    }

    @Override
    public List<ArtifactId> privateArtifactsAt(String path) throws IOException {
        return Files.exists(Path.of(path)) ? publisher.privateFolders().at(RealPaths.of(Path.of(path))) : List.of();
    }

    @Override
    public List<Share> impairedCopies() {
        return new ServedCopyChecks(shared).impaired();
    }

    @Override
    public List<Reference> lastCopies(List<String> words) throws InterruptedException {
        return remover.lastCopies(words);
    }

    @Override
    public List<Share> changedCopies() {
        return new ServedCopyChecks(shared).changed();
    }

    @Override
    public ResolvedVersion resolve(Reference reference) throws AgentException, IOException, InterruptedException {
        return artifacts.lookup().resolve(reference);
    }

    @Override
    public ResolvedVersion resolveReleased(Reference reference)
            throws AgentException, IOException, InterruptedException {
        return artifacts.lookup().resolve(reference, TagReading.RELEASED);
    }

    @Override
    public List<ArtifactVersion> versions(Reference reference, int limit)
            throws AgentException, IOException, InterruptedException {
        return artifacts.lookup().versions(reference, limit);
    }

    @Override
    public List<ArtifactTag> tags(Reference reference) throws AgentException, IOException, InterruptedException {
        return artifacts.lookup().tags(reference);
    }

    @Override
    public TagChange tag(Reference reference, Reference.Tag tag, boolean allowEmpty)
            throws AgentException, IOException, InterruptedException {
        if (!allowEmpty) artifacts.moves().requireNotEmptying(reference, tag);
        return checkingWatches(artifacts.moves().tag(reference, tag));
    }

    @Override
    public TagChange startRollout(RolloutRequest request, boolean allowEmpty)
            throws AgentException, IOException, InterruptedException {
        Reference version = request.reference();
        Reference.Tag tag = request.tag();
        if (!allowEmpty) artifacts.moves().requireNotEmptying(version, tag);
        return artifacts.moves().startRollout(version, tag, request.strategy());
    }

    @Override
    public void checkRollout(RolloutRequest request) throws AgentException, IOException {
        artifacts.moves().requireWritable(targetOf(request));
    }

    @Override
    public TagChange rollBack(RolloutRequest request, boolean further)
            throws AgentException, IOException, InterruptedException {
        Optional<ChainWriter> chain = publisher.chainOf(targetOf(request));
        return checkingWatches(
                chain.isPresent()
                        ? rollBackChain(chain.get(), targetOf(request), further)
                        : artifacts.moves().rollBack(request.reference(), request.tag(), request.strategy(), further));
    }

    @Override
    public Reference rollbackTarget(RolloutRequest request, boolean further) throws AgentException, IOException {
        Optional<ChainWriter> chain = publisher.chainOf(targetOf(request));
        return chain.isPresent()
                ? chain.get().rollbackTarget(targetOf(request), further).reference()
                : artifacts.moves().rollbackTarget(request.reference(), request.tag(), request.strategy(), further);
    }

    @Override
    public List<ArtifactVersion> rolledBack(PushTarget target) throws AgentException, IOException {
        return artifacts.moves().rolledBack(target, null);
    }

    @Override
    public TagChange undoMove(Reference artifact, Reference.Tag tag, long counter)
            throws AgentException, IOException, InterruptedException {
        return artifacts.moves().undoMove(artifact, tag, counter);
    }

    @Override
    public List<OldVersion> oldVersions(Reference artifact, int keep)
            throws AgentException, IOException, InterruptedException {
        return remover.oldVersions(artifact, keep);
    }

    @Override
    public PruneReport prune(Reference artifact, int keep, PruneListener listener)
            throws AgentException, IOException, InterruptedException {
        return remover.prune(artifact, keep, listener);
    }

    @Override
    public List<ArtifactWriter> writers(Reference artifact) throws AgentException, IOException, InterruptedException {
        return artifacts.writers().list(artifact);
    }

    @Override
    public WriterChange addWriter(Reference artifact, PeerName peer)
            throws AgentException, IOException, InterruptedException {
        return artifacts.writers().add(artifact, peer);
    }

    @Override
    public WriterChange addWriterKey(Reference artifact, PeerName name, PeerKey publicKey)
            throws AgentException, IOException, InterruptedException {
        return artifacts.writers().addKey(artifact, name, publicKey);
    }

    @Override
    public WriterChange removeWriter(Reference artifact, PeerName peer)
            throws AgentException, IOException, InterruptedException {
        return artifacts.writers().remove(artifact, peer);
    }

    @Override
    public ArtifactVersion untag(Reference artifact, Reference.Tag tag)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = artifacts.removals().untag(artifact, tag);
        links.review(version.artifact());
        return version;
    }

    @Override
    public Reference remove(Reference reference, boolean untag)
            throws AgentException, IOException, InterruptedException {
        Reference removed = remover.remove(reference, untag);
        watched.withdraw(List.of(removed.toString()));
        return removed;
    }

    @Override
    public void endLinks(Reference removed) {
        links.endLinksTo(removed.artifact(), removed.selector());
        links.review(removed.artifact());
    }

    @Override
    public String index(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return indexes.lookUp(version, options, LossWatch.ofIndex(lostVersions, version, listener))
                .toString();
    }

    @Override
    public FetchEstimate estimate(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return estimates.estimate(request, listener);
    }

    @Override
    public long takeBackDeletions(String folder, String path) throws AgentException, IOException, InterruptedException {
        return watched.syncs().takeBackDeletions(Path.of(folder), path);
    }

    @Override
    public boolean followsChain(RolloutRequest request) throws AgentException, IOException {
        return publisher.chainOf(targetOf(request)).isPresent();
    }

    private TagChange rollBackChain(ChainWriter chain, PushTarget target, boolean further)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion restored = chain.rollbackTarget(target, further);
        if (restored.files() == 0)
            throw ErrorCode.NO_PREVIOUS_VERSION.exception(
                    restored.reference() + " has no files, so a rollback to it would empty the folder",
                    "delete the files instead");
        if (!history.isObtainable(restored))
            throw ErrorCode.NO_SOURCE.exception(
                    "the tag has not moved, because " + restored.reference()
                            + " has no source, and this machine cannot rebuild it",
                    "run this command on a machine that has had that version");
        return chain.rollBack(target, further);
    }

    private static PushTarget targetOf(RolloutRequest request) {
        return new PushTarget(
                request.reference().owner(), request.reference().name(), request.tag(), request.strategy());
    }

    private TagChange checkingWatches(TagChange change) {
        watched.checkTags();
        return change;
    }
}
