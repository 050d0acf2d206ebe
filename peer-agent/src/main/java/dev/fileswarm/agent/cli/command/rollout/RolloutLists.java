package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.output.VersionText;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.MoveAttributes;
import dev.fileswarm.protocol.rollout.Outcome;
import dev.fileswarm.protocol.rollout.Phase;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Prints the tables of {@code rollout list} and {@code rollout history}. */
final class RolloutLists {
    private RolloutLists() {}

    static void print(Output output, List<Rollout> rollouts) {
        Table table = new Table(
                        output, "rollout", "TAG", "VERSION", "STATE", "LIVE", "FAILED", "BY", "STARTED", "STRATEGY")
                .optional("STRATEGY", "BY", "STARTED");
        for (Rollout rollout : rollouts) {
            table.add(
                    RolloutJson.of(rollout),
                    RolloutDisplay.withTag(rollout),
                    "v" + rollout.version(),
                    rollout.subscribers() == 0 ? rollout.phase().toString() : rollout.state(),
                    live(
                            output,
                            rollout.counts().live(),
                            rollout.subscribers(),
                            rollout.counts().unhealthy()),
                    Integer.toString(rollout.counts().failed()),
                    Objects.requireNonNullElse(rollout.signer(), "-"),
                    time(rollout.startedAt()),
                    strategy(
                            rollout.rollback(),
                            rollout.together(),
                            rollout.canaries(),
                            rollout.pause(),
                            rollout.batch(),
                            rollout.soakSeconds()));
        }
        table.print("no rollouts");
        for (Rollout rollout : rollouts)
            noteHealth(
                    output,
                    rollout.reference(),
                    rollout.version(),
                    rollout.counts().unhealthy(),
                    rollout.soakRemainingSeconds());
        output.result(Map.of("count", table.size()));
    }

    static void printHistory(Output output, PeerName owner, Reference tag, TagHistory history) {
        Table table = new Table(output, "move", "VERSION", "OUTCOME", "LIVE", "FAILED", "BY", "STARTED", "STRATEGY")
                .optional("STRATEGY", "FAILED");
        for (TagHistory.Move move : history.moves()) {
            Map<String, String> attributes = move.attributes();
            String signer = attributes.getOrDefault("writer", owner.value());
            String canaries = attributes.containsKey(MoveAttributes.CANARY_GROUP)
                    ? "@" + attributes.get(MoveAttributes.CANARY_GROUP)
                    : attributes.get(MoveAttributes.CANARY);
            boolean isRollback = history.isRollback(move);
            boolean isRolledBack = history.isRolledBack(move);
            table.add(
                    fields(move, signer, isRollback, isRolledBack),
                    "v" + move.version() + (move.removed() ? " (removed)" : ""),
                    outcome(move, move.equals(history.moves().getFirst()), isRolledBack),
                    live(output, move.live(), move.subscribers(), move.unhealthy()),
                    Integer.toString(move.failed()),
                    signer,
                    time(move.startedAt()),
                    strategy(
                            isRollback,
                            attributes.containsKey(MoveAttributes.TOGETHER),
                            canaries,
                            attributes.containsKey(MoveAttributes.PAUSE),
                            attributes.get(MoveAttributes.BATCH),
                            move.soakSeconds()));
        }
        table.print("no moves");
        TagHistory.Move current = history.moves().getFirst();
        noteHealth(output, tag, current.version(), current.unhealthy(), current.soakRemainingSeconds());
        output.result(Map.of("count", table.size()));
    }

    private static Map<String, @Nullable Object> fields(
            TagHistory.Move move, String signer, boolean isRollback, boolean isRolledBack) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("version", move.version());
        fields.put("movedBy", signer);
        fields.put("startedAt", Objects.toString(move.startedAt(), null));
        fields.put("rollback", isRollback);
        fields.put("outcome", move.outcome());
        fields.put("phase", move.phase());
        fields.put("subscribers", move.subscribers());
        fields.put("live", move.live());
        fields.put("failed", move.failed());
        fields.put("removed", move.removed());
        fields.put("rolledBack", isRolledBack);
        fields.put("unhealthy", move.unhealthy());
        if (move.soakSeconds() != null) {
            fields.put("soakSeconds", move.soakSeconds());
            fields.put("soakRemainingSeconds", move.soakRemainingSeconds());
        }
        return fields;
    }

    /** A pipe's cell stays one word, because scripts split the rows. */
    private static String live(Output output, int live, int subscribers, int unhealthy) {
        return live + "/" + subscribers
                + (unhealthy > 0 && output.isForPerson() ? ", " + unhealthy + " unhealthy" : "");
    }

    private static void noteHealth(
            Output output, Reference tag, long version, int unhealthy, @Nullable Long soakRemainingSeconds) {
        if (output.isJson()) return;
        String subject = new VersionText(tag, version).toString();
        if (soakRemainingSeconds != null)
            output.note(subject + " has " + Sizes.time(soakRemainingSeconds) + " of its soak left");
        if (unhealthy > 0)
            output.warn(Advice.of(subject + " has " + Count.of(unhealthy, "unhealthy subscriber") + "; see why: ")
                    .command("rollout status " + ShellWord.of(tag)));
    }

    private static String outcome(TagHistory.Move move, boolean isCurrent, boolean isRolledBack) {
        if (isRolledBack && move.outcome() == Outcome.GOOD) return "rolled-back";
        if (move.phase() == Phase.HALTED) return "halted";
        if (move.outcome() != Outcome.UNFINISHED) return move.outcome().toString();
        if (!isCurrent) return "superseded";
        return move.phase() == Phase.PAUSED ? "paused" : "running";
    }

    private static String strategy(
            boolean rollback,
            boolean together,
            @Nullable String canaries,
            boolean pause,
            @Nullable String batch,
            @Nullable Long soakSeconds) {
        StringJoiner steps = new StringJoiner(", ").setEmptyValue("-");
        if (rollback) steps.add("rollback");
        if (together) steps.add("together");
        if (canaries != null && (soakSeconds != null || !canaries.equals(batch))) steps.add("canary " + canaries);
        if (soakSeconds != null) steps.add("soak " + Sizes.time(soakSeconds));
        if (pause) steps.add("pause");
        if (batch != null) steps.add("batch " + batch);
        return steps.toString();
    }

    private static String time(@Nullable Instant time) {
        return time == null ? "-" : Times.local(time.toString());
    }
}
