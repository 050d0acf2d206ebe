package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.peer.transfer.ActiveUpload;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** Removes tags, versions and artifacts, and finds the old versions that could go. Thread-safe. */
public final class Removals {
    private final ArtifactCalls calls;
    private final TrackerClient tracker;
    private final PeerName self;
    private final Remover remover;

    Removals(ArtifactCalls calls, TrackerClient tracker, PeerName self, Remover remover) {
        this.calls = calls;
        this.tracker = tracker;
        this.self = self;
        this.remover = remover;
    }

    /** The versions of one of this peer's artifacts, except the {@code keep} newest. */
    public List<OldVersion> oldVersions(Reference artifact, int keep, List<ActiveUpload> uploads)
            throws AgentException, IOException {
        return oldVersionsAmong(calls.own(artifact, "remove versions of"), keep, _ -> true, uploads);
    }

    /** Like {@link #oldVersions}, for some versions of any artifact. */
    public List<OldVersion> oldVersionsAmong(
            Reference artifact, int keep, Predicate<SignedVersion> candidates, List<ActiveUpload> uploads)
            throws AgentException, IOException {
        return calls.explaining(
                artifact,
                () -> OldVersions.find(tracker, calls.ownerOf(artifact), artifact.name(), keep, candidates, uploads));
    }

    /** Whether the tracker lists the version with this tree, and knows no other online machine that has all of it. True if it does not answer. */
    public boolean dependsOnThisMachine(ArtifactId artifact, long number, TreeId tree) {
        try {
            return tracker.artifacts()
                            .version(artifact.owner(), artifact.name(), number)
                            .tree()
                            .equals(tree)
                    && tracker.artifacts().completeCopies(artifact.owner(), artifact.name(), number, self) == 0;
        } catch (TrackerProblemException e) {
            return !e.is(ProblemCode.VERSION_NOT_FOUND) && !e.is(ProblemCode.ARTIFACT_NOT_FOUND);
        } catch (TrackerException e) {
            return true;
        }
    }

    public boolean isOwn(Reference artifact) {
        return calls.ownerOf(artifact).equals(self);
    }

    /** Removes a tag from one of this peer's artifacts, and returns the version that it pointed to. */
    public ArtifactVersion untag(Reference artifact, Reference.Tag tag) throws AgentException, IOException {
        Reference own = calls.own(artifact, "remove tags of").withSelector(tag);
        return calls.change(own, () -> remover.removeTag(own.name(), tag));
    }

    /**
     * Removes one of this peer's versions, or a whole artifact if the reference has no version number.
     *
     * @param untag whether to remove a version's tags with it, rather than refuse a tagged version
     * @return the reference with its owner
     */
    public Reference remove(Reference reference, boolean untag) throws AgentException, IOException {
        Reference own = calls.own(reference, "remove versions of");
        return calls.change(own, () -> {
            if (own.selector() instanceof Reference.Version version) remover.removeVersion(own.name(), version, untag);
            else remover.removeArtifact(own.name());
            return own;
        });
    }
}
