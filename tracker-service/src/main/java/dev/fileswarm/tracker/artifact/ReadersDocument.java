package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The readers of a private artifact. The list outlives the artifact's versions, so that the name never becomes public by accident.
 *
 * @param id see {@link ArtifactIds#key}
 * @param member the owner's {@link Membership}
 * @param salt random; tells this artifact's data from that of an earlier or later owner of the name
 * @param epoch holders refuse grants of a lower epoch
 * @param earlierEpochs newest first, and null in a new list; lets a publisher notice that a restore has lost an epoch
 * @param confirmedEpoch the epoch that the last confirmation started
 */
@Document(ReadersStore.READERS)
record ReadersDocument(
        @Id String id,
        String member,
        String name,
        String salt,
        long epoch,
        List<Reader> readers,
        long revision,
        @Nullable List<Long> earlierEpochs,
        @Nullable Long confirmedEpoch) {
    /** The signed attribute in which a private version carries the salt. */
    static final String ATTRIBUTE = "private";

    private static final int SALT_BYTES = 16;
    private static final int MAX_EARLIER_EPOCHS = 100;
    private static final SecureRandom RANDOM = new SecureRandom();

    static ReadersDocument empty(PeerInfo owner, ArtifactId id) {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return new ReadersDocument(
                ArtifactIds.key(id),
                Membership.of(owner).text(),
                id.name().value(),
                HexFormat.of().formatHex(salt),
                1,
                List.of(),
                0,
                null,
                null);
    }

    ArtifactId artifactId() {
        return ArtifactIds.of(Membership.nameIn(member), name);
    }

    boolean belongsTo(PeerInfo owner) {
        return member.equals(Membership.of(owner).text());
    }

    /** The name of the artifact in grants. */
    Scope scope() {
        return Scope.ofVersion(artifactId().owner().value(), name, Map.of(Scope.ATTRIBUTE, salt));
    }

    /** Starts a new epoch if an entry is dropped. */
    ReadersDocument withReaders(List<Reader> next, Instant now) {
        return revised(next, next.containsAll(readers) ? epoch : nextEpoch(now), confirmedEpoch);
    }

    ReadersDocument withNewEpoch(Instant now) {
        return revised(readers, nextEpoch(now), confirmedEpoch);
    }

    ReadersDocument confirmed(Instant now) {
        return revised(readers, nextEpoch(now), nextEpoch(now));
    }

    private ReadersDocument revised(List<Reader> next, long nextEpoch, @Nullable Long confirmed) {
        List<Long> earlier = Objects.requireNonNullElse(earlierEpochs, List.of());
        if (nextEpoch != epoch)
            earlier = Stream.concat(Stream.of(epoch), earlier.stream())
                    .limit(MAX_EARLIER_EPOCHS)
                    .toList();
        return new ReadersDocument(id, member, name, salt, nextEpoch, next, revision + 1, earlier, confirmed);
    }

    /** Follows the clock, so that it also exceeds the epochs that a store restored from a backup has forgotten. */
    private long nextEpoch(Instant now) {
        return Math.max(epoch + 1, now.toEpochMilli());
    }
}
