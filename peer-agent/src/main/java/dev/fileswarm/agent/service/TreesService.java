package dev.fileswarm.agent.service;

import dev.fileswarm.agent.content.tree.TreeChanges;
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
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.PruneListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Publishes and looks up artifacts. They are downloaded like files, by a {@link FetchRequest.Tree}. Thread-safe. */
@NullMarked
public interface TreesService {
    /** Scans the path, publishes it unless it is unchanged, and serves it from now on. */
    PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Brings a folder and a tag together, and keeps them so from now on. Creates a private artifact if there is none. */
    WatchStatus sync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Fails where {@link #sync} would refuse the folder, and changes nothing. */
    SyncPreview previewSync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Fails where the review would stop {@link #sync}, and changes nothing. Reads the folder's files. */
    void reviewSync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Returns the watched and the synced folders, by path. */
    List<WatchStatus> watches() throws AgentException, IOException;

    /** Runs {@link #push} up to its checks, and publishes nothing. */
    PushPreview previewPush(PushRequest request, PushPreview.EntryListener entries, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Compares the request's target with its tree, and fails where the download would. Changes nothing. */
    UpdatePreview previewUpdate(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Returns the working copies that exist, served or not, the last used first. Reads none of their files. */
    List<FolderStatus> folders() throws AgentException, IOException;

    /** The conflict copies that updates have left in those folders, by folder. */
    Map<String, List<String>> conflicts() throws AgentException, IOException;

    /** The same for one path, to which a folder may have been moved. It has one for each of its artifacts. */
    List<FolderStatus> foldersAt(String path) throws AgentException, IOException;

    /** Walks a working copy, and returns its edits. */
    TreeChanges edits(FolderStatus folder) throws AgentException, IOException, InterruptedException;

    /** Returns the private artifacts that have files at or below a path, as {@code OWNER/NAME}. */
    List<ArtifactId> privateArtifactsAt(String path) throws AgentException, IOException;

    /** Returns the listed versions whose only copy is a snapshot that these words of {@code withdraw} would delete. */
    List<Reference> lastCopies(List<String> words) throws AgentException, IOException, InterruptedException;

    /** Returns the served copies in which the agent has noticed a changed file. */
    List<Share> changedCopies() throws AgentException, IOException;

    /** Returns the {@link #changedCopies} that are no longer served in full, because no cache has the former bytes. */
    List<Share> impairedCopies() throws AgentException, IOException;

    /** Finds the version that a reference names, and verifies its owner's signature. */
    ResolvedVersion resolve(Reference reference) throws AgentException, IOException, InterruptedException;

    /** Like {@link #resolve}, but a tag means its last good version until its rollout is released. */
    ResolvedVersion resolveReleased(Reference reference) throws AgentException, IOException, InterruptedException;

    /** Returns the verified versions of an artifact, newest first. */
    List<ArtifactVersion> versions(Reference reference, int limit)
            throws AgentException, IOException, InterruptedException;

    /** Returns the verified tags of an artifact, by name. */
    List<ArtifactTag> tags(Reference reference) throws AgentException, IOException, InterruptedException;

    /** Points a tag at the version that a reference names. For the artifact's owner and writers. */
    TagChange tag(Reference reference, Reference.Tag tag, boolean allowEmpty)
            throws AgentException, IOException, InterruptedException;

    /** Like {@link #tag}, with a strategy. It replaces another strategy for the same version until that is released. */
    TagChange startRollout(RolloutRequest request, boolean allowEmpty)
            throws AgentException, IOException, InterruptedException;

    /** Fails if this peer may not move the tag with the strategy. Changes nothing, and the artifact need not exist. */
    void checkRollout(RolloutRequest request) throws AgentException, IOException, InterruptedException;

    /** Moves a tag back to its last good version. With {@code further}, also if its last move was a rollback. */
    TagChange rollBack(RolloutRequest request, boolean further)
            throws AgentException, IOException, InterruptedException;

    /** Returns the reference of the version that {@link #rollBack} would choose. */
    Reference rollbackTarget(RolloutRequest request, boolean further) throws AgentException, IOException;

    /**
     * Takes back the deletions that a sync holds at and below a path of its folder, which is empty for all. Returns how many files are back.
     */
    long takeBackDeletions(String folder, String path) throws AgentException, IOException, InterruptedException;

    /** Whether the request's tag follows a chain of changes. Its rollback then makes a new version. */
    boolean followsChain(RolloutRequest request) throws AgentException, IOException;

    /** Returns the versions whose trees the target's tag has left by a rollback, and has not had since. */
    List<ArtifactVersion> rolledBack(PushTarget target) throws AgentException, IOException;

    /** Like {@link #rollBack}, but fails with {@code rollout-superseded} unless the tag's last move has this counter. */
    TagChange undoMove(Reference artifact, Reference.Tag tag, long counter)
            throws AgentException, IOException, InterruptedException;

    /** Returns the versions of one of this peer's artifacts, except the {@code keep} newest. */
    List<OldVersion> oldVersions(Reference artifact, int keep) throws AgentException, IOException, InterruptedException;

    /** Removes the {@link #oldVersions} that are not needed. A writer only withdraws the copies that it has pushed. */
    PruneReport prune(Reference artifact, int keep, PruneListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Returns the current and the removed writers of an artifact. Without an owner, it is this peer's. */
    List<ArtifactWriter> writers(Reference artifact) throws AgentException, IOException, InterruptedException;

    /** Lets a peer push to one of this peer's artifacts. */
    WriterChange addWriter(Reference artifact, PeerName peer) throws AgentException, IOException, InterruptedException;

    /** Lets the holders of a writer key push under a name. The agent gets only the public key. */
    WriterChange addWriterKey(Reference artifact, PeerName name, PeerKey publicKey)
            throws AgentException, IOException, InterruptedException;

    /** Ends a writer's access. What it has pushed stays valid. */
    WriterChange removeWriter(Reference artifact, PeerName peer)
            throws AgentException, IOException, InterruptedException;

    /** Removes a tag from one of this peer's artifacts, and returns the version that it pointed to. */
    ArtifactVersion untag(Reference artifact, Reference.Tag tag)
            throws AgentException, IOException, InterruptedException;

    /**
     * Removes one of this peer's versions, or a whole artifact if the reference has no version number, and stops serving it.
     *
     * @param untag whether to remove a version's tags with it, rather than refuse a tagged version
     * @return the reference with its owner
     */
    Reference remove(Reference reference, boolean untag) throws AgentException, IOException, InterruptedException;

    /** Ends the guests' links to what {@link #remove} has returned, which history would otherwise go on serving. */
    void endLinks(Reference removed) throws AgentException, IOException;

    /** Works out what fetching the request's tree would do, without changing its target. */
    FetchEstimate estimate(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    /** Fetches and validates the index of a version, and returns its path on this machine. */
    String index(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException, InterruptedException;
}
