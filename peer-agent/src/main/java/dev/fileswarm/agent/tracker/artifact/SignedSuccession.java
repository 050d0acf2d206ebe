package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A change of an owner's key as the tracker reports it. The signatures have not been checked.
 *
 * @param digests one for each artifact's limits; the signatures cover these, so that private names need not be shown
 * @param artifacts the limits of the artifacts that this machine may read
 * @param signature by the new key
 * @param formerSignature null if the former key was lost
 */
@NullMarked
public record SignedSuccession(
        PeerName owner,
        PeerKey formerKey,
        PeerKey newKey,
        List<String> digests,
        List<Limit> artifacts,
        String signature,
        @Nullable String formerSignature) {
    /** The last version number and tag counter that the former key may have signed for an artifact. */
    public record Limit(ArtifactName name, String salt, long lastNumber, long lastCounter) {
        public Limit {
            Required.field("name", name);
            Required.field("salt", salt);
        }
    }

    public SignedSuccession {
        Required.field("owner", owner);
        Required.field("formerKey", formerKey);
        Required.field("newKey", newKey);
        Required.field("digests", digests);
        Required.field("artifacts", artifacts);
        Required.field("signature", signature);
        digests = List.copyOf(digests);
        artifacts = List.copyOf(artifacts);
    }

    public Optional<Limit> limitOf(ArtifactName name) {
        return artifacts.stream().filter(limit -> limit.name().equals(name)).findFirst();
    }

    /** Adds the limits that another copy of this succession shows. A different succession adds nothing. */
    public SignedSuccession withLimitsOf(SignedSuccession copy) {
        if (!copy.signature.equals(signature) || !copy.newKey.equals(newKey)) return this;
        List<Limit> both = Stream.concat(artifacts.stream(), copy.artifacts.stream())
                .distinct()
                .toList();
        return new SignedSuccession(owner, formerKey, newKey, digests, both, signature, formerSignature);
    }
}
