package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.signing.Payloads;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

/**
 * The signed record of a change of keys. It counts only once the member's own record names its id.
 *
 * @param member the owner's membership
 * @param formerSignature null if the former key was lost
 */
@Document(SuccessionStore.SUCCESSIONS)
record SuccessionDocument(
        @Id String id,
        String member,
        String formerKey,
        String newKey,
        List<SuccessionLimit> artifacts,
        String signature,
        @Nullable String formerSignature) {

    /** The signatures cover these, so that a member can verify them without seeing the private entries. */
    List<String> digests() {
        return artifacts.stream()
                .map(one -> Payloads.digestOfLimit(one.salt(), one.name(), one.lastNumber(), one.lastCounter()))
                .sorted()
                .toList();
    }
}
