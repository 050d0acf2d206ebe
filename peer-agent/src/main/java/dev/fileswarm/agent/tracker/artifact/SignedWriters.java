package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The owner's list of an artifact's writers as the tracker reports it. The signature has not been checked.
 *
 * @param ownerKey the key that the tracker has on record for the owner; not signed
 * @param counter increases with every change of the list
 */
@NullMarked
public record SignedWriters(
        PeerName owner, PeerKey ownerKey, ArtifactName name, long counter, List<Writer> writers, String signature) {
    /** The attribute of a version or move that names the writer who signed it instead of the owner. */
    public static final String ATTRIBUTE = "writer";

    /** An entry, whose numbers {@link dev.fileswarm.protocol.signing.Payloads.Writer} explains. */
    public record Writer(
            PeerName name,
            PeerKey key,
            @Nullable Long lastNumber,
            @Nullable Long lastCounter,
            @Nullable Long firstNumber) {
        public Writer {
            Required.field("name", name);
            Required.field("key", key);
            if ((lastNumber == null) != (lastCounter == null)) {
                throw new IllegalArgumentException("a removed writer needs both lastNumber and lastCounter");
            }
        }
    }

    public SignedWriters {
        Required.field("owner", owner);
        Required.field("ownerKey", ownerKey);
        Required.field("name", name);
        Required.field("writers", writers);
        Required.field("signature", signature);
        writers = List.copyOf(writers);
    }

    public SignedWriters withSignature(String newSignature) {
        return new SignedWriters(owner, ownerKey, name, counter, writers, newSignature);
    }
}
