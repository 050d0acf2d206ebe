package dev.fileswarm.agent.service.artifact;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.event.NotPrinted;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of a folder that the agent keeps current.
 *
 * @param version the last one that was pushed, or that a sync has received
 * @param problem why some or all changes are not pushed; null if nothing keeps them back
 * @param advice what to do about the problem
 * @param commands those within the advice
 * @param polling why the folder is scanned at intervals; null while the operating system reports its changes
 * @param sync this machine's role if the folder is synced; null for a watch
 * @param behind the tag's version if the folder lacks it; otherwise null
 * @param conflicts the first conflict copies in the folder
 * @param recent the latest changes of a synced folder, newest first
 */
@NullMarked
public record WatchStatus(
        String path,
        ArtifactId artifact,
        String tag,
        long version,
        State state,
        @Nullable String problem,
        String advice,
        @NotPrinted List<Advice.Command> commands,
        @Nullable String polling,
        @Nullable SyncRole sync,
        @Nullable Long behind,
        List<String> conflicts,
        List<SyncChange> recent) {
    public static final int DEFAULT_KEEP = 5;

    /** The versions of a synced folder that the tracker keeps. */
    public static final int SYNC_KEEP = 100;

    /** How the folder compares with its tag. */
    public enum State {
        CURRENT,
        /** Changes wait for the folder to come to rest, or are being pushed. */
        PENDING,
        /** All is pushed except for unfinished files, or a sync waits for a source, the tracker or an open file. */
        WAITING,
        /** Nothing is pushed until the problem is gone. */
        HELD;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The state in a user's words, such as {@code up to date} or {@code receiving v7}. The problem says why a folder waits or has stopped. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String activity() {
        if (isOvertaken()) return "behind";
        return switch (state) {
            case CURRENT -> "up to date";
            case PENDING -> behind == null ? "checking" : "receiving v" + behind;
            case WAITING -> "waiting";
            case HELD -> "stopped";
        };
    }

    /** Whether a plain watch holds because another machine has pushed a version. That hold is not an error. */
    @JsonIgnore
    public boolean isOvertaken() {
        return sync == null && state == State.HELD && behind != null && behind > version;
    }

    /** Such as {@code watching /home/anna/docs for anna/docs: current at v7}. */
    public String summary() {
        Reference target = artifact.latest().withSelector(new Reference.Tag(tag));
        if (sync == null) return "watching " + path + " for " + target + ": " + state + " at v" + version;
        return (sync == SyncRole.READER ? "receiving " + target + " in " + path : "syncing " + path + " with " + target)
                + ": " + activity() + " (v" + version + ")";
    }

    /** Such as {@code the watch of /home/anna/docs}. */
    public String subject() {
        return (sync == null ? "the watch of " : "the sync of ") + path;
    }

    /** The problem as a sentence, with its advice. */
    public Optional<Advice> warning() {
        if (problem == null) return Optional.empty();
        String condition =
                isOvertaken() ? " is behind" : sync != null && state == State.HELD ? " has stopped" : " is " + state;
        return Optional.of(Advice.of(subject() + condition + ": " + problem + (advice.isEmpty() ? "" : "; "))
                .and(new Advice(Advice.Kind.GENERAL, advice, commands)));
    }
}
