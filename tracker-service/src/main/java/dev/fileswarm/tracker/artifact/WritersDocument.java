package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Payloads;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The owner's signed list of an artifact's writers. It is independent of the artifact's versions.
 *
 * @param id see {@link ArtifactIds#key}
 * @param member the owner's {@link Membership}
 * @param keyIndex how often the owner's key had changed when it signed the list
 * @param disabledKeys the keys that the operator has disabled; not signed, and handed on to the next list
 * @param revision the number of changes to {@code disabledKeys}; null before the first
 */
@Document(WritersStore.WRITERS)
record WritersDocument(
        @Id String id,
        String member,
        long counter,
        List<Writer> writers,
        String signature,
        Integer keyIndex,
        List<String> disabledKeys,
        @Nullable Long revision) {
    WritersDocument {
        keyIndex = Objects.requireNonNullElse(keyIndex, 0);
        disabledKeys = Objects.requireNonNullElse(disabledKeys, List.of());
    }

    boolean belongsTo(PeerInfo owner) {
        return member.equals(Membership.of(owner).text());
    }

    /** Memberships of one name sort by age, and a new membership or key starts its counter afresh. */
    boolean supersedes(WritersDocument other) {
        return Comparator.comparing(WritersDocument::member)
                        .thenComparing(WritersDocument::keyIndex)
                        .thenComparingLong(WritersDocument::counter)
                        .compare(this, other)
                > 0;
    }

    /** The owner's present or former key that signed the list. */
    String signerKey(PeerInfo owner) {
        return keyIndex < owner.keyChanges().size()
                ? owner.keyChanges().get(keyIndex).formerKey()
                : owner.key();
    }

    /** The entries that are not disabled. A former key's list has none, because a thief may have signed it. */
    List<Writer> inForce(PeerInfo owner) {
        if (keyIndex < owner.keyChanges().size()) return List.of();
        return writers.stream()
                .filter(writer -> !disabledKeys.contains(writer.key()))
                .toList();
    }

    /** This list as the owner's present key stores it in place of another. */
    WritersDocument replacing(@Nullable WritersDocument stored, PeerInfo owner) {
        WritersDocument unsigned = stored != null && stored.belongsTo(owner) ? stored : this;
        return new WritersDocument(
                id,
                member,
                counter,
                writers,
                signature,
                owner.keyChanges().size(),
                unsigned.disabledKeys,
                unsigned.revision);
    }

    WritersDocument withDisabledKeys(Collection<String> keys) {
        return new WritersDocument(
                id,
                member,
                counter,
                writers,
                signature,
                keyIndex,
                List.copyOf(keys),
                revision == null ? 1 : revision + 1);
    }

    byte[] payload(Payloads payloads, ArtifactId artifact) {
        List<Payloads.Writer> signed = writers.stream()
                .map(one -> new Payloads.Writer(
                        one.name(), one.key(), one.lastNumber(), one.lastCounter(), one.firstNumber()))
                .toList();
        return payloads.ofWriters(artifact.owner(), artifact.name().value(), counter, signed);
    }
}
