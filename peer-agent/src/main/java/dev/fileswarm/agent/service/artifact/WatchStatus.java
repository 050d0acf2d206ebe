package dev.fileswarm.agent.service.artifact;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.event.NotPrinted;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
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
 * @param unshared what a synced folder does not have in common with the other members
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
        List<SyncChange> recent,
        Unshared unshared) {
    public static final int DEFAULT_KEEP = 5;

    /** How the folder compares with its tag. */
    public enum State {
        CURRENT,
        /** Changes wait for the folder to come to rest, or are being pushed. */
        PENDING,
        /** All is pushed except for unfinished files, or a sync waits for a source, the tracker or an open file. */
        WAITING,
        /** The user has to act. Until then, a watch pushes nothing. A sync still moves the paths that the problem does not concern. */
        HELD,

        /** The user has paused a sync. */
        PAUSED;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Where the changes are that were made on this machine. */
    public enum Delivery {
        /** Another member has them. */
        DONE,
        /** They are published, and another member is online. */
        SENDING,
        /** They are published, but no other member is online. */
        ALONE,
        /** They are those of a reader. */
        LOCAL;

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Some paths that wait for the same cause, and the remedy.
     *
     * @param allow the value of {@code --allow} that publishes them; null if none does
     * @param allowDeletion for a mount point, the value that also deletes the files which are missing there; otherwise null
     */
    public record Waiting(
            String problem,
            String advice,
            @NotPrinted List<Advice.Command> commands,
            @Nullable String allow,
            @Nullable String allowDeletion) {
        public Advice remedy() {
            return new Advice(Advice.Kind.GENERAL, advice, commands);
        }
    }

    /**
     * The changes of a sync that have not reached the other side.
     *
     * @param arriving the first of the files that are on their way to this machine
     * @param heldDeletions how many files were deleted here, and wait for a confirmation
     * @param heldIncomingDeletions the same for those that a version deletes
     * @param published the last version by which this machine has added bytes; 0 for none
     * @param selection the paths that this machine takes
     * @param isNarrowing whether it has other files, which stay until a member with the whole folder has them
     * @param mayWrite whether it is a reader that the owner has made a writer
     * @param newOwnerKey the fingerprint of the owner's key, if that has changed and the user has yet to accept it
     */
    public record Unshared(
            Delivery delivery,
            List<String> arriving,
            List<Waiting> waiting,
            long heldDeletions,
            long heldIncomingDeletions,
            long published,
            PathSelection selection,
            boolean isNarrowing,
            boolean mayWrite,
            @Nullable String newOwnerKey) {
        public static final Unshared NOTHING =
                new Unshared(Delivery.DONE, List.of(), List.of(), 0, 0, 0, PathSelection.ALL, false, false, null);
    }

    /** The state in a user's words, such as {@code up to date} or {@code receiving v7}. The problem says why a folder waits or has stopped. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String activity() {
        if (isOvertaken()) return "behind";
        return switch (state) {
            case CURRENT ->
                switch (unshared.delivery) {
                    case DONE -> unshared.selection.hasPatterns() ? "up to date in its part" : "up to date";
                    case SENDING -> "sending";
                    case ALONE -> "only here";
                    case LOCAL -> "up to date, with edits that stay here";
                };
            case PENDING -> behind == null ? "checking" : "receiving v" + behind;
            case WAITING -> "waiting";
            case PAUSED -> "paused";
            case HELD -> sync == null ? "stopped" : "needs you";
        };
    }

    public WatchStatus with(State next) {
        return new WatchStatus(
                path, artifact, tag, version, next, problem, advice, commands, polling, sync, behind, conflicts, recent,
                unshared);
    }

    public Reference target() {
        return artifact.at(new Reference.Tag(tag));
    }

    /** Whether this machine has published changes that no other member is known to have. */
    public boolean hasUnsent() {
        return unshared.delivery == Delivery.SENDING || unshared.delivery == Delivery.ALONE;
    }

    /** Whether a plain watch holds because another machine has pushed a version. That hold is not an error. */
    @JsonIgnore
    public boolean isOvertaken() {
        return sync == null && state == State.HELD && behind != null && behind > version;
    }

    /** Such as {@code watching /home/anna/docs for anna/docs: current at v7}. */
    public String summary() {
        Reference target = target();
        if (sync == null) return "watching " + path + " for " + target + ": " + state + " at v" + version;
        return (sync == SyncRole.READER ? "receiving " + target + " in " + path : "syncing " + path + " with " + target)
                + ": " + activity() + " ("
                + (unshared.arriving.isEmpty()
                        ? "v" + version
                        : unshared.arriving.stream().map(TreePaths::quote).collect(Collectors.joining(", ")))
                + ")";
    }

    /** Such as {@code the watch of /home/anna/docs}. */
    public String subject() {
        return (sync == null ? "the watch of " : "the sync of ") + path;
    }

    /** The problem with its advice. Paths that wait for different causes get a sentence for each. */
    public List<Advice> warnings() {
        if (unshared.waiting.size() < 2) return warning().stream().toList();
        return unshared.waiting.stream()
                .map(cause -> Advice.of(subject() + " is waiting for " + cause.problem + "; ")
                        .and(cause.remedy()))
                .toList();
    }

    /** The problem as one sentence, with its advice. */
    public Optional<Advice> warning() {
        if (problem == null) return Optional.empty();
        String condition =
                isOvertaken() ? " is behind" : sync != null && state == State.HELD ? " needs you" : " is " + state;
        return Optional.of(Advice.of(subject() + condition + ": " + problem + (advice.isEmpty() ? "" : "; "))
                .and(new Advice(Advice.Kind.GENERAL, advice, commands)));
    }
}
