package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.tracker.peer.PeerInfo;
import org.springframework.stereotype.Component;

/** Moves and removes tags. */
@Component
class Tags {
    private final ArtifactStore artifacts;
    private final VersionStore versions;
    private final WriteRules rules;
    private final ArtifactAudit audit;

    Tags(ArtifactStore artifacts, VersionStore versions, WriteRules rules, ArtifactAudit audit) {
        this.artifacts = artifacts;
        this.versions = versions;
        this.rules = rules;
        this.audit = audit;
    }

    /** Applies a move, and returns the version that the tag now points to. Repeating the tag's last move changes nothing. */
    VersionDocument move(Author author, ArtifactId id, TagMove signed) {
        rules.countRequest(author.member());
        while (true) {
            ArtifactDocument artifact = artifacts.get(id);
            if (!artifact.belongsTo(author.owner())) throw NotFound.artifact(id);
            // A new key of the owner repeats the tag's last move, which leaves a chain as it is.
            TagMove move = artifact.tag(signed.name())
                    .filter(current -> current.number() == signed.number())
                    .map(signed::continuing)
                    .orElse(signed);
            VersionDocument version = versions.find(id, move.number())
                    .filter(artifact::contains)
                    .orElseThrow(() -> NotFound.version(id, move.number()));
            rules.requireSigned(author, id, move, version.tree());
            if (artifact.tags().contains(move)) return version;
            if (!move.isChained()) Chains.requireNoChain(artifact, move.name());
            if (version.change() != null && move.number() <= artifact.chains().pruningThrough())
                throw WriteRules.conflict(id);
            rules.requireNext(author.owner(), artifact, move, "counter");
            if (artifacts.replace(artifact, artifact.withTag(move))) {
                audit.moved(author, id, artifact.tag(move.name()), move);
                return version;
            }
        }
    }

    void remove(PeerInfo owner, ArtifactId id, String tag) {
        artifacts.update(id, artifact -> {
            if (!artifact.belongsTo(owner)) throw NotFound.artifact(id);
            if (artifact.tag(tag).isEmpty()) throw NotFound.tag(artifact, tag);
            return artifact.withoutTags(move -> move.name().equals(tag));
        });
        audit.untagged(id, tag);
    }
}
