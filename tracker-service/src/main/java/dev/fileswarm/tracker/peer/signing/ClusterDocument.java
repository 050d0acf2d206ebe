package dev.fileswarm.tracker.peer.signing;

import java.time.Instant;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.TypeAlias;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * What all trackers of one store share. There is one, with a fixed id; whoever starts first makes it.
 *
 * @param trackerId its text in UTF-8. Trackers that know no format number expect a string, and so refuse the store.
 * @param format see {@link dev.fileswarm.tracker.store.StoreFormat}
 */
@TypeAlias("dev.fileswarm.tracker.peer.ClusterDocument") // stored in each document
@Document("cluster")
record ClusterDocument(
        @Id String id,
        byte[] trackerId,
        int format,
        byte[] privateKey,
        byte[] publicKey,
        byte[] challengeSecret,
        String joinSecret,
        Instant createdAt) {
    static final String ID = "identity";
}
