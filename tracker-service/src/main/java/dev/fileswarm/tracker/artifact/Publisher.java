package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.member.QuotaUsage;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Stores new versions. */
@Component
class Publisher implements QuotaUsage {
    private final ArtifactStore artifacts;
    private final VersionStore versions;
    private final ArtifactRemoval removal;
    private final WriteRules rules;
    private final ArtifactAudit audit;
    private final Limits limits;
    private final ReadAccess access;
    private final Chains chains;

    /** @param created false if the request repeated an earlier one */
    record Result(VersionDocument version, boolean created) {}

    Publisher(
            ArtifactStore artifacts,
            VersionStore versions,
            ArtifactRemoval removal,
            WriteRules rules,
            ArtifactAudit audit,
            Limits limits,
            ReadAccess access,
            Chains chains) {
        this.artifacts = artifacts;
        this.versions = versions;
        this.removal = removal;
        this.rules = rules;
        this.audit = audit;
        this.limits = limits;
        this.access = access;
        this.chains = chains;
    }

    Result publish(Author author, ArtifactId id, PublishRequest request) {
        PeerInfo owner = author.owner();
        PublishRequest.Checked checked = request.check(id, Membership.of(owner).text());
        VersionDocument version = checked.version();
        rules.countRequest(author.member());
        rules.requireSigned(author, id, version);
        rules.requireSigned(author, id, version.tag(), version.tree());

        // The artifact is read before the version, so that a concurrent repeat is never taken for a conflict.
        ArtifactDocument artifact = withoutEarlierOwner(id, owner);
        Audience audience = access.audienceOf(id);
        boolean created = false;
        if (versions.find(id, version.number()).isEmpty()) {
            audience.list().ifPresent(list -> requirePrivate(id, version, list));
            rules.requireNext(owner, artifact, version);
            chains.requireFollows(artifact, version, checked.parentTree());
            limits.require(
                    Quota.ARTIFACTS_PER_PEER,
                    id.owner().lowerCase(),
                    artifact.isTombstone() ? 1 : 0,
                    () -> artifacts.countOf(version.member()));
            limits.require(
                    Quota.VERSIONS_PER_PEER, id.owner().lowerCase(), 1, () -> versions.countOf(version.member()));
            created = versions.insert(version);
        }
        VersionDocument stored = versions.find(id, version.number()).orElseThrow(() -> WriteRules.conflict(id));
        // Completes the publish that claimed the number, even if that was another one.
        ArtifactDocument published = artifacts.update(
                id,
                current -> stored.member().equals(version.member())
                        ? current.withVersion(stored)
                        : current.withUsedNumber(stored.number()),
                written -> {
                    if (stored.signature().equals(version.signature()))
                        chains.announce(author, written, audience, version);
                });
        boolean isPublished = stored.signature().equals(version.signature()) && published.contains(stored);
        if (isPublished && version.change() != null && !chains.hasMovedTag(published, version)) {
            // No reader needs a change that has lost the race for its parent.
            if (created) versions.delete(id, version.number());
            throw WriteRules.conflict(id);
        }
        if (isPublished && created) audit.pushed(author, id, version);
        if (!isPublished || (created && hasLostItsTag(published, version))) throw WriteRules.conflict(id);
        if (created) chains.pruneAfter(id, version);
        return new Result(stored, created);
    }

    /** A concurrent move of another tag can take the counter. The version then exists, and its publisher must move the tag again. */
    private static boolean hasLostItsTag(ArtifactDocument artifact, VersionDocument version) {
        return artifact.tag(version.tag().name())
                .filter(current -> current.counter() >= version.tag().counter())
                .isEmpty();
    }

    /** A request that raced with a deregistration can leave an artifact of the name's earlier owner. */
    private ArtifactDocument withoutEarlierOwner(ArtifactId id, PeerInfo owner) {
        ArtifactDocument artifact = artifacts.get(id);
        // Memberships of one name sort by age.
        if (artifact.isTombstone()
                || artifact.member().compareTo(Membership.of(owner).text()) >= 0) return artifact;
        removal.remove(id, artifact.member());
        return artifacts.get(id);
    }

    /** Holders would serve a version without the attribute to every member. */
    private static void requirePrivate(ArtifactId id, VersionDocument version, ReadersDocument list) {
        if (list.salt().equals(version.attributes().get(ReadersDocument.ATTRIBUTE))) return;
        throw new ProblemException(
                ErrorCode.NOT_ALLOWED,
                id + " is private, and this version lacks the salt of its readers in the attribute '"
                        + ReadersDocument.ATTRIBUTE + "'. Push again.");
    }

    @Override
    public Map<Quota, Long> usedBy(Membership member) {
        return Map.of(
                Quota.ARTIFACTS_PER_PEER,
                artifacts.countOf(member.text()),
                Quota.VERSIONS_PER_PEER,
                versions.countOf(member.text()),
                Quota.CHANGE_BYTES_PER_PEER,
                chains.bytesOf(member.text()));
    }
}
