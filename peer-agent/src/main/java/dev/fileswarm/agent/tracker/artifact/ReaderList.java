package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The readers of a private artifact, besides its owner and writers.
 *
 * @param salt what its versions carry in the attribute {@code private}
 * @param epoch increases when a member loses access
 * @param earlierEpochs the last epochs before it, newest first
 * @param confirmedEpoch the epoch that the owner's last confirmation started
 * @param alsoThrough by the name of a listed machine, the listed groups that it is in
 */
@NullMarked
public record ReaderList(
        String owner,
        String name,
        List<Reader> readers,
        String salt,
        long epoch,
        @Nullable List<Long> earlierEpochs,
        @Nullable Long confirmedEpoch,
        @Nullable Map<String, List<String>> alsoThrough) {
    /**
     * A machine, or a group after {@code @}.
     *
     * @param key null for a group
     * @param stale whether the entry admits no machine
     */
    public record Reader(String name, @Nullable String key, boolean stale) {
        public String whyStale() {
            return key == null ? "no machine is in this group" : "the machine was removed or has a new key";
        }
    }

    public ReaderList {
        Required.field("owner", owner);
        Required.field("name", name);
        Required.field("readers", readers);
        Required.field("salt", salt);
        if (alsoThrough != null) alsoThrough.values().forEach(groups -> Required.field("alsoThrough", groups));
        if (earlierEpochs != null) earlierEpochs.forEach(earlier -> Required.field("earlierEpochs", earlier));
    }

    /** The listed groups that a listed machine or a writer is in. */
    public List<String> groupsOf(String machine) {
        return alsoThrough == null
                ? List.of()
                : alsoThrough.entrySet().stream()
                        .filter(entry -> entry.getKey().equalsIgnoreCase(machine))
                        .flatMap(entry -> entry.getValue().stream())
                        .toList();
    }

    public Scope scope() {
        return Scope.ofVersion(owner, name, Map.of(Scope.ATTRIBUTE, salt));
    }

    /** Whether this list is known not to descend from that epoch. */
    public boolean lacks(long seenEpoch) {
        if (seenEpoch >= epoch) return seenEpoch > epoch;
        return earlierEpochs != null
                && !earlierEpochs.contains(seenEpoch)
                && earlierEpochs.stream().anyMatch(earlier -> earlier < seenEpoch);
    }

    public boolean isConfirmedAfter(long seenEpoch) {
        return confirmedEpoch != null && confirmedEpoch > seenEpoch;
    }

    public ArtifactId artifact() {
        return new ArtifactId(new PeerName(owner), new ArtifactName(name));
    }
}
