package dev.fileswarm.agent.fleet.subscription.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.rollout.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a subscribed folder records about itself.
 *
 * @param versions the most recently live first, then those that have never been live
 * @param live the version at which the last switch has ended; null for none
 * @param pending a switch that has begun and whose hook has not ended; null for none
 * @param judged in an attachable folder, the version of the last successful switch if a hook accepted it; otherwise null
 * @param agents null in an old record, which has one verdict for all agents
 * @param patterns what a version must have to go live; null for all of it
 */
public record FolderRecord(
        int format,
        ArtifactId artifact,
        List<Version> versions,
        @Nullable Long live,
        @Nullable Switch pending,
        @Nullable Failure failure,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long judged,
        @Nullable Agents agents,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PathSelection patterns) {
    /** Format 1 is the same without parts. */
    private static final int FORMAT = 2;

    /**
     * What a folder has of a version.
     *
     * @param sizeBytes of the selected files; 0 until they are complete
     */
    public record Part(PathSelection patterns, long sizeBytes) {}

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
     * @param part null if the version was staged without patterns
     */
    public record Version(
            long number,
            TreeId tree,
            ContentId body,
            @Nullable String file,
            Condition condition,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String scopeId,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Part part) {
        public PathSelection paths() {
            return part == null ? PathSelection.ALL : part.patterns();
        }

        public Version selecting(PathSelection paths, long sizeBytes) {
            return new Version(
                    number,
                    tree,
                    body,
                    file,
                    condition,
                    scopeId,
                    paths.hasPatterns() ? new Part(paths, sizeBytes) : null);
        }

        public Version in(Condition next) {
            return new Version(number, tree, body, file, next, scopeId, part);
        }
    }

    /**
     * A change of {@code current}. Null stands for no version.
     *
     * @param isRevert whether it undoes a switch whose hook has failed
     * @param wasResumed true once its hook has been interrupted and started again; otherwise null
     * @param lastGood where {@code current} ends if the hook fails in both directions; null if that is unknown
     */
    public record Switch(
            @Nullable Long from,
            @Nullable Long to,
            long counter,
            int attempt,
            boolean isRevert,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean wasResumed,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long lastGood) {
        /** The version that the switch leads to, which it must have. */
        public long version() {
            return Objects.requireNonNull(to);
        }

        Switch revertedTo(@Nullable Long version) {
            return new Switch(to, version, counter, attempt, /* isRevert= */ true, null, lastGood);
        }

        public boolean returnsToLastGood() {
            return from != null && to != null && to.equals(lastGood);
        }

        /** Whether there is another version to return to. */
        public boolean leavesVersion() {
            return from != null && !keepsLink();
        }

        /** Whether this is a revert or a rollback. */
        public boolean goesBack() {
            return isRevert || returnsToLastGood();
        }

        Switch resumed() {
            return new Switch(from, to, counter, attempt, isRevert, /* wasResumed= */ true, lastGood);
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
     * @param agent the agent whose hook has failed; null for another failure, and in an old record
     */
    public record Failure(
            long counter,
            int attempt,
            int settings,
            String reason,
            List<Advice.Command> commands,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean fatal,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String agent) {
        public Failure {
            if (commands == null) commands = List.of();
        }

        public static Failure of(Goal goal, Setup setup, Advice reason) {
            return new Failure(
                    goal.counter(), goal.attempt(), setup.settings(), reason.text(), reason.commands(), null, null);
        }

        public static Failure of(Switch change, Setup setup, String problem) {
            return new Failure(
                    change.counter(), change.attempt(), setup.settings(), problem, List.of(), null, setup.agent());
        }

        Failure withFailedRevert(String problem) {
            return withReason(reason + ";\n" + Report.REVERT_MARKER + ", " + problem);
        }

        Failure withReason(String text) {
            return new Failure(counter, attempt, settings, text, commands, fatal, agent);
        }

        Failure asFatal() {
            return new Failure(counter, attempt, settings, reason, commands, /* fatal= */ true, agent);
        }

        public Advice explanation() {
            return new Advice(Advice.Kind.GENERAL, reason, commands);
        }

        boolean isOfOtherAgent(Setup setup) {
            return agent != null && !agent.equals(setup.agent());
        }
    }

    public FolderRecord {
        Objects.requireNonNull(artifact);
        versions = List.copyOf(versions);
        if (isKnown(format)) format = FORMAT;
    }

    public static boolean isKnown(int format) {
        return format >= 1 && format <= FORMAT;
    }

    public static FolderRecord empty(ArtifactId artifact) {
        return new FolderRecord(FORMAT, artifact, List.of(), null, null, null, null, Agents.NONE, null);
    }

    public PathSelection paths() {
        return Objects.requireNonNullElse(patterns, PathSelection.ALL);
    }

    public FolderRecord selecting(PathSelection paths) {
        return new FolderRecord(
                format, artifact, versions, live, pending, failure, judged, agents, paths.hasPatterns() ? paths : null);
    }

    /** Whether a version was staged with other patterns than the folder has now. */
    public boolean hasOtherPartOf(long number) {
        return find(number).filter(version -> !version.paths().equals(paths())).isPresent();
    }

    public Optional<Version> find(long number) {
        return versions.stream().filter(version -> version.number() == number).findFirst();
    }

    /** Replaces the entry of a version in place, or adds it at the end. */
    public FolderRecord with(Version version) {
        List<Version> changed = new ArrayList<>(versions);
        if (find(version.number()).isEmpty()) changed.add(version);
        changed.replaceAll(other -> other.number() == version.number() ? version : other);
        return new FolderRecord(format, artifact, changed, live, pending, failure, judged, agents, patterns);
    }

    public FolderRecord without(long number) {
        List<Version> rest =
                versions.stream().filter(version -> version.number() != number).toList();
        return new FolderRecord(format, artifact, rest, live, pending, failure, judged, agents, patterns);
    }

    FolderRecord withJudged(@Nullable Long number) {
        return new FolderRecord(format, artifact, versions, live, pending, failure, number, agents, patterns);
    }

    FolderRecord switching(Switch begun, Setup setup) {
        return new FolderRecord(
                format,
                artifact,
                versions,
                live,
                begun,
                failure,
                judged,
                knownAgents().switching(setup, begun),
                patterns);
    }

    FolderRecord withoutSwitch() {
        return new FolderRecord(format, artifact, versions, live, null, failure, judged, agents, patterns);
    }

    private FolderRecord liveAt(@Nullable Long number) {
        List<Version> byRecency = versions.stream()
                .sorted(Comparator.comparing(version -> !Objects.equals(version.number(), number)))
                .toList();
        return new FolderRecord(format, artifact, byRecency, number, null, failure, judged, agents, patterns);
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
                null,
                Agents.NONE,
                patterns);
    }

    /** Forgets the failure, except a fatal one: a container subscribes at each start, and would never leave its crash loop. */
    FolderRecord retried() {
        return failure != null && failure.fatal() != null ? this : failed(null);
    }

    public Agents knownAgents() {
        return Objects.requireNonNullElse(agents, Agents.NONE);
    }

    FolderRecord withAgents(UnaryOperator<Agents> change) {
        return new FolderRecord(
                format, artifact, versions, live, pending, failure, judged, change.apply(knownAgents()), patterns);
    }

    /** Ends the pending switch at a version, with the verdict of the agent's hooks. */
    FolderRecord settledAt(@Nullable Long number, Setup setup, boolean isConfirmed) {
        FolderRecord settled = liveAt(number).withAgents(known -> known.withVerdict(setup, number, isConfirmed));
        return isConfirmed ? settled : settled.withJudged(null);
    }

    /** The version that an agent's programs use. With a hook of its own, that is not always the folder's. */
    Optional<Long> versionOf(Setup setup) {
        return setup.hasOwnHook()
                ? knownAgents().verdictOf(setup).map(Agents.Verdict::version)
                : Optional.ofNullable(live);
    }

    /**
     * The record as an agent takes it over at its start.
     *
     * @param isInherited whether the folder existed before the agent's home subscribed to it
     */
    FolderRecord adoptedBy(Setup setup, boolean isInherited) {
        FolderRecord next = isInherited ? retried().withAgents(known -> known.without(setup)) : migrated(setup);
        boolean replacesFailedAgent = failure != null
                && failure.isOfOtherAgent(setup)
                && failure.settings() != setup.settings()
                && next.knownAgents().verdictOf(setup).isEmpty();
        // A pending revert still needs its failure.
        if (pending != null) next = next.failed(failure);
        else if (replacesFailedAgent) next = next.failed(null);
        return next.withAgents(known -> known.restarting(setup));
    }

    /** A record without agents has one verdict for all of them, and a failed revert only in the text of the reason. */
    private FolderRecord migrated(Setup setup) {
        if (agents != null) return this;
        boolean hasFailedRevert = failure != null && failure.reason().contains("\n" + Report.REVERT_MARKER);
        return withAgents(known -> known.withVerdict(setup, live, pending == null && !hasFailedRevert));
    }

    FolderRecord failed(@Nullable Failure newFailure) {
        return new FolderRecord(format, artifact, versions, live, pending, newFailure, judged, agents, patterns);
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
