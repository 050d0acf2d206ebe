package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.List;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The owner's signed list of an artifact's writers. It is independent of the artifact's versions.
 *
 * @param id see {@link ArtifactId#key}
 * @param member the owner's {@link Membership}
 */
@Document(WritersStore.WRITERS)
record WritersDocument(@Id String id, String member, long counter, List<Writer> writers, String signature) {
    boolean belongsTo(PeerInfo owner) {
        return member.equals(Membership.of(owner).text());
    }

    /** Memberships of one name sort by age, and a new one starts its counter afresh. */
    boolean supersedes(WritersDocument other) {
        return member.equals(other.member) ? counter > other.counter : member.compareTo(other.member) > 0;
    }
}
