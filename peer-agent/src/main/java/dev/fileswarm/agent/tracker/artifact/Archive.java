package dev.fileswarm.agent.tracker.artifact;

import dev.fileswarm.agent.tracker.http.Required;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A machine that keeps copies of an artifact's versions, as it has reported itself.
 *
 * @param recovering whether it may only be offline because the tracker was
 * @param tag null if it follows all tags
 */
@NullMarked
public record Archive(
        String peer,
        boolean online,
        boolean recovering,
        @Nullable String tag,
        List<Version> versions) {
    // The tracker's limits.
    public static final int MAX_VERSIONS = 1_000;
    public static final int MAX_REASON_LENGTH = 300;

    /**
     * One version that the archive has or wants.
     *
     * @param attempt that of the version's rollout, which a failure refers to
     * @param reason untrusted text
     */
    public record Version(
            long number, State state, int attempt, @Nullable String reason) {
        public Version {
            Required.field("state", state);
        }
    }

    public Archive {
        Required.field("peer", peer);
        Required.field("versions", versions);
    }

    public boolean follows(Reference.Tag other) {
        return tag == null || tag.equals(other.name());
    }

    public Optional<Version> find(long number) {
        return versions.stream().filter(version -> version.number() == number).findFirst();
    }

    public boolean has(long number) {
        return find(number).filter(version -> version.state() == State.ARCHIVED).isPresent();
    }

    /** Such as {@code archive vault: downloading}. */
    public String describe(long number) {
        Optional<Version> version = find(number);
        return "archive " + peer + (online ? "" : " (offline)") + ": "
                + version.map(Version::state).orElse(State.WAITING)
                + version.map(Version::reason)
                        .map(reason -> ": " + reason.replace('\n', ' '))
                        .orElse("");
    }
}
