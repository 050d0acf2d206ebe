package dev.fileswarm.agent.fleet.subscription.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.EarlierWording;
import dev.fileswarm.agent.tracker.SubscriberReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a subscribed folder records about itself.
 *
 * @param artifact {@code OWNER/NAME}
 * @param versions the most recently live first, then those that have never been live
 * @param live the version whose hook has succeeded last; null for none
 * @param pending a switch that has begun and whose hook has not ended; null for none
 * @param judged in an attachable folder, the version of the last successful switch if a hook accepted it; otherwise null
 */
public record FolderRecord(
        int format,
        String artifact,
        List<Version> versions,
        @Nullable Long live,
        @Nullable Switch pending,
        @Nullable Failure failure,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long judged) {
    public static final int FORMAT = 1;

    /** How much of a version is on disk. */
    public enum Condition {
        INCOMPLETE,
        COMPLETE,
        /** Retention has deleted the version's own files, and others are left in its folder. */
        REMNANT
    }

    /**
     * A folder below {@code versions} that Fileswarm has made.
     *
     * @param file the name of the only file of a single-file artifact; null for a folder
     * @param scopeId null for a public version
     */
    public record Version(
            long number,
            String tree,
            String body,
            @Nullable String file,
            Condition condition,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String scopeId) {
        public Version in(Condition next) {
            return new Version(number, tree, body, file, next, scopeId);
        }
    }

    /**
     * A change of {@code current}. Null stands for no version.
     *
     * @param isRevert whether it undoes a switch whose hook has failed
     * @param wasResumed true once its hook has been interrupted and started again; otherwise null
     */
    public record Switch(
            @Nullable Long from,
            @Nullable Long to,
            long counter,
            int attempt,
            boolean isRevert,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean wasResumed) {
        /** The version that the switch leads to, which it must have. */
        public long version() {
            return Objects.requireNonNull(to);
        }

        Switch reverted() {
            return new Switch(to, from, counter, attempt, /* isRevert= */ true, null);
        }

        Switch resumed() {
            return new Switch(from, to, counter, attempt, isRevert, /* wasResumed= */ true);
        }

        /** Whether {@code current} was at the version already, and only the hook is due. */
        public boolean keepsLink() {
            return Objects.equals(from, to);
        }
    }

    /**
     * A failed try, which is not repeated.
     *
     * @param settings a hash of the subscription's settings, since new ones deserve a new try
     * @param commands those that the reason names
     * @param fatal true if the version may have killed the agent; otherwise null
     */
    public record Failure(
            long counter,
            int attempt,
            int settings,
            String reason,
            List<Advice.Command> commands,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean fatal) {
        public Failure {
            if (commands == null) commands = EarlierWording.commandsIn(reason);
        }

        public static Failure of(Goal goal, Setup setup, Advice reason) {
            return new Failure(
                    goal.counter(), goal.attempt(), setup.settings(), reason.text(), reason.commands(), null);
        }

        public static Failure of(Switch change, Setup setup, String problem) {
            return new Failure(change.counter(), change.attempt(), setup.settings(), problem, List.of(), null);
        }

        Failure withFailedRevert(String problem) {
            return new Failure(
                    counter,
                    attempt,
                    settings,
                    reason + ";\n" + SubscriberReport.REVERT_MARKER + ", " + problem,
                    commands,
                    fatal);
        }

        Failure asFatal() {
            return new Failure(counter, attempt, settings, reason, commands, /* fatal= */ true);
        }

        /** Whether the hook has also failed for the former version. */
        boolean includesRevert() {
            return reason.contains("\n" + SubscriberReport.REVERT_MARKER);
        }

        public Advice explanation() {
            return new Advice(Advice.Kind.GENERAL, reason, commands);
        }

        boolean holdsFor(long move, int retries, Setup setup) {
            return counter == move && attempt == retries && settings == setup.settings();
        }
    }

    public FolderRecord {
        Objects.requireNonNull(artifact);
        versions = List.copyOf(versions);
    }

    public static FolderRecord empty(String artifact) {
        return new FolderRecord(FORMAT, artifact, List.of(), null, null, null, null);
    }

    public Optional<Version> find(long number) {
        return versions.stream().filter(version -> version.number() == number).findFirst();
    }

    /** Replaces the entry of a version in place, or adds it at the end. */
    public FolderRecord with(Version version) {
        List<Version> changed = new ArrayList<>(versions);
        if (find(version.number()).isEmpty()) changed.add(version);
        changed.replaceAll(other -> other.number() == version.number() ? version : other);
        return new FolderRecord(format, artifact, changed, live, pending, failure, judged);
    }

    public FolderRecord without(long number) {
        List<Version> rest =
                versions.stream().filter(version -> version.number() != number).toList();
        return new FolderRecord(format, artifact, rest, live, pending, failure, judged);
    }

    FolderRecord withJudged(@Nullable Long number) {
        return new FolderRecord(format, artifact, versions, live, pending, failure, number);
    }

    FolderRecord switching(@Nullable Switch begun) {
        return new FolderRecord(format, artifact, versions, live, begun, failure, judged);
    }

    /** Ends the pending switch at a version. */
    public FolderRecord liveAt(@Nullable Long number) {
        List<Version> byRecency = versions.stream()
                .sorted(Comparator.comparing(version -> !Objects.equals(version.number(), number)))
                .toList();
        return new FolderRecord(format, artifact, byRecency, number, null, failure, judged);
    }

    /** An archive has no live version. Its newest comes first, since the next download shares files with that one. */
    public FolderRecord archived() {
        return new FolderRecord(
                format,
                artifact,
                versions.stream()
                        .sorted(Comparator.comparingLong(Version::number).reversed())
                        .toList(),
                null,
                null,
                null,
                null);
    }

    /** Forgets the failure, except a fatal one: a container subscribes at each start, and would never leave its crash loop. */
    FolderRecord retried() {
        return failure != null && failure.fatal() != null ? this : failed(null);
    }

    /** For a new home, whose hook has yet to run. An unfinished switch runs it anyway. */
    FolderRecord adopted() {
        if (pending != null) return this;
        FolderRecord next = retried().liveAt(null);
        Failure kept = next.failure();
        return kept == null || live == null
                ? next
                : next.switching(new Switch(null, live, kept.counter(), kept.attempt(), /* isRevert= */ true, null));
    }

    public FolderRecord failed(@Nullable Failure newFailure) {
        return new FolderRecord(format, artifact, versions, live, pending, newFailure, judged);
    }

    /** The versions that retention removes: all but the live one, the wanted ones, and the first {@code keep} complete ones. */
    public List<Version> surplus(int keep, Set<Long> wanted) {
        List<Version> kept = versions.stream()
                .filter(version -> version.condition() == Condition.COMPLETE)
                .limit(keep)
                .toList();
        return versions.stream()
                .filter(version -> !kept.contains(version))
                .filter(version -> !wanted.contains(version.number()) && !Objects.equals(version.number(), live))
                .toList();
    }
}
