package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.service.artifact.ArtifactFinder;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.Objects;

/** Runs operations on an artifact: supplies a missing owner, keeps changes apart, and explains the tracker's refusals. Thread-safe. */
final class ArtifactCalls {
    private final ArtifactClient tracker;
    private final PeerName self;
    private final Grants grants;

    ArtifactCalls(ArtifactClient tracker, PeerName self, Grants grants) {
        this.tracker = tracker;
        this.self = self;
        this.grants = grants;
    }

    PeerName ownerOf(Reference reference) {
        return Objects.requireNonNullElse(reference.owner(), self);
    }

    /** Makes this peer the owner of a reference that names none. */
    Reference withOwner(Reference reference) {
        return new Reference(ownerOf(reference), reference.name(), reference.selector());
    }

    Reference own(Reference reference, String action) throws AgentException {
        PeerName owner = ownerOf(reference);
        if (owner.equals(self)) return new Reference(self, reference.name(), reference.selector());
        throw ErrorCode.NOT_ALLOWED.exception(
                "only " + owner + " can " + action + " " + owner + "/" + reference.name() + ", and you are " + self,
                "ask " + owner + " to make the change");
    }

    /** Like {@link #explaining}, but one at a time for all artifacts. A change may contain another. */
    synchronized <T> T change(Reference reference, Operation<T> operation) throws AgentException, IOException {
        return explaining(reference, operation);
    }

    <T> T explaining(Reference reference, Operation<T> operation) throws AgentException, IOException {
        try {
            return operation.run();
        } catch (TrackerException e) {
            throw explain(e, reference);
        }
    }

    AgentException explain(TrackerException failure, Reference reference) {
        if (failure instanceof TrackerProblemException problem
                && problem.is(ProblemCode.ARTIFACT_NOT_FOUND)
                && grants.isRevoked(reference)) {
            return ErrorCode.ARTIFACT_NOT_FOUND.exception(
                    "there is no artifact " + reference.withSelector(Reference.Tag.LATEST)
                            + " for this machine, which is no longer one of its readers",
                    "ask " + reference.owner() + " to add it again");
        }
        return new ArtifactFinder(tracker).explain(failure, reference);
    }

    @FunctionalInterface
    interface Operation<T> {
        T run() throws AgentException, IOException;
    }
}
