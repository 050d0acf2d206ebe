package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.limit.Rate;
import dev.fileswarm.tracker.peer.Cluster;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import org.springframework.stereotype.Component;

/** What a new version or tag move must satisfy: the owner's signature, its place in the sequence, and the limits. */
@Component
class WriteRules {
    /**
     * A number or counter may jump ahead up to these values, and beyond them only grows by one. Tombstones outlive their
     * owner, who must not be able to exhaust the range for the next owner of the name.
     */
    private static final long MAX_NUMBER_JUMP = 1_000_000_000;

    private static final long MAX_COUNTER_JUMP = 1_000_000_000_000_000L;

    private final Cluster cluster;
    private final Limits limits;

    WriteRules(Cluster cluster, Limits limits) {
        this.cluster = cluster;
        this.limits = limits;
    }

    void countRequest(PeerInfo owner) {
        limits.take(Rate.PUBLISHES_PER_PEER, owner.name().key());
    }

    void requireSigned(PeerInfo owner, ArtifactId id, VersionDocument version) {
        if (!owner.hasSigned(SignedPayloads.ofVersion(cluster.trackerId(), id, version), version.signature())) {
            throw badSignature("version", owner);
        }
        requireSigned(owner, id, version.tag(), version.tree());
    }

    void requireSigned(PeerInfo owner, ArtifactId id, TagMove move, String tree) {
        if (!owner.hasSigned(SignedPayloads.ofTagMove(cluster.trackerId(), id, move, tree), move.signature())) {
            throw badSignature("tag", owner);
        }
    }

    void requireNext(ArtifactDocument artifact, VersionDocument version) {
        if (version.number() <= artifact.lastNumber()) throw conflict(artifact.artifactId());
        requireAtMost("number", version.number(), Math.max(artifact.lastNumber() + 1, MAX_NUMBER_JUMP));
        requireNext(artifact, version.tag(), "tag.counter");
    }

    void requireNext(ArtifactDocument artifact, TagMove move, String counterField) {
        if (move.counter() <= artifact.lastCounter()) throw conflict(artifact.artifactId());
        requireAtMost(counterField, move.counter(), Math.max(artifact.lastCounter() + 1, MAX_COUNTER_JUMP));
        limits.require(
                Quota.TAGS_PER_ARTIFACT,
                artifact.tag(move.name()).isEmpty() ? 1 : 0,
                () -> artifact.tags().size());
    }

    static ProblemException conflict(ArtifactId id) {
        return new ProblemException(
                ErrorCode.VERSION_CONFLICT,
                "The version number or tag counter has already been used for " + id
                        + ". Read the artifact's sequence and sign again with higher values.");
    }

    private static void requireAtMost(String field, long value, long max) {
        if (value > max) throw ProblemException.invalid(field, "must be at most " + max);
    }

    private static ProblemException badSignature(String signed, PeerInfo owner) {
        return new ProblemException(
                ErrorCode.BAD_SIGNATURE,
                "The " + signed + " is not signed by the key of '" + owner.name()
                        + "'. Check the key, and that the payload names this cluster.");
    }
}
