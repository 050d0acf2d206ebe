package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.shared.Sha256;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The readers of a private artifact. The list outlives the artifact's versions, so that the name never becomes public by accident.
 *
 * @param id see {@link ArtifactId#key}
 * @param member the owner's {@link Membership}
 * @param salt random; tells this artifact's data from that of an earlier or later owner of the name
 * @param epoch holders refuse grants of a lower epoch
 */
@Document(ReadersStore.READERS)
record ReadersDocument(
        @Id String id, String member, String name, String salt, long epoch, List<Reader> readers, long revision) {
    /** The signed attribute in which a private version carries the salt. */
    static final String ATTRIBUTE = "private";

    private static final int SALT_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    static ReadersDocument empty(PeerInfo owner, ArtifactId id) {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return new ReadersDocument(
                id.key(), Membership.of(owner).text(), id.name(), HexFormat.of().formatHex(salt), 1, List.of(), 0);
    }

    ArtifactId artifactId() {
        return new ArtifactId(Membership.nameIn(member), name);
    }

    boolean belongsTo(PeerInfo owner) {
        return member.equals(Membership.of(owner).text());
    }

    /** The name of the artifact in grants. Agents derive the same from a version. */
    String scope() {
        String text =
                String.join("\n", "fileswarm-scope/1", artifactId().owner().key(), name, salt);
        byte[] hash = Sha256.of(text);
        return HexFormat.of().formatHex(hash, 0, SALT_BYTES);
    }

    /** Starts a new epoch if an entry is dropped. */
    ReadersDocument withReaders(List<Reader> next, Instant now) {
        return new ReadersDocument(
                id, member, name, salt, next.containsAll(readers) ? epoch : nextEpoch(now), next, revision + 1);
    }

    ReadersDocument withNewEpoch(Instant now) {
        return new ReadersDocument(id, member, name, salt, nextEpoch(now), readers, revision + 1);
    }

    /** Follows the clock, so that it also exceeds the epochs that a store restored from a backup has forgotten. */
    private long nextEpoch(Instant now) {
        return Math.max(epoch + 1, now.toEpochMilli());
    }
}
