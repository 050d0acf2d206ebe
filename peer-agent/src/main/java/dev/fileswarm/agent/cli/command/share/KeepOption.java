package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.artifact.PruneReport;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Prunes for {@code push --keep}: after the push, and also before it if a quota is full. */
@NullMarked
final class KeepOption {
    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "Then remove unneeded versions beyond the N newest, as rm --keep does. A writer only frees its own snapshots.")
    @Nullable
    Integer keep;

    private List<OldVersion> freedForRoom = List.of();

    void check(boolean isDryRun, Output output) {
        if (keep == null) return;
        Pruning.requireValid(keep);
        if (isDryRun)
            output.note(Advice.of("a dry run ignores --keep; the owner can list old versions with: ")
                    .command("rm NAME --keep " + keep + " --dry-run"));
    }

    /** Prunes after the tracker's limits have refused a push. Returns whether that freed anything. */
    boolean makeRoom(Invocation invocation, Reference artifact) throws InterruptedException {
        if (keep == null) return false;
        try {
            PruneReport report = pruneTo(keep, invocation, artifact);
            freedForRoom = report.freed();
            if (freedForRoom.isEmpty()) return false;
            invocation.output().note(describeFreed(report, artifact) + " to make room at the tracker; pushing again");
            return true;
        } catch (AgentException | IOException | CommandFailure e) {
            invocation.output().note("cannot prune " + artifact + " to make room: " + e.getMessage());
            return false;
        }
    }

    /** Returns the fields for the push's result. The version is published already, so a failure is only a warning. */
    Map<String, Object> prune(Invocation invocation, Reference artifact) throws InterruptedException {
        if (keep == null) return Map.of();
        try {
            PruneReport report = pruneTo(keep, invocation, artifact);
            print(report, artifact, invocation);
            return Map.of("pruned", fields(report));
        } catch (AgentException | IOException | CommandFailure e) {
            invocation
                    .output()
                    .warn("cannot prune " + artifact + ": " + e.getMessage()
                            + "; the push has succeeded, and the next one with --keep tries again");
            return Map.of();
        }
    }

    private static PruneReport pruneTo(int newest, Invocation invocation, Reference artifact)
            throws AgentException, IOException, InterruptedException {
        try (Pruning.Progress progress = new Pruning.Progress(invocation.output())) {
            return invocation.agent().call(agent -> agent.trees().prune(artifact, newest, progress));
        }
    }

    private static String describeFreed(PruneReport report, Reference artifact) {
        String action = report.removed() ? "removed " : "freed this machine's copy of ";
        return action + Count.of(report.freed().size(), "old version") + " of " + artifact;
    }

    private static void print(PruneReport report, Reference artifact, Invocation invocation) {
        Output output = invocation.output();
        if (!report.freed().isEmpty()) {
            output.done(describeFreed(report, artifact));
        } else if (invocation.isJob() && !report.removed()) {
            output.note(
                    "--keep found no snapshot of this job to free; only " + artifact.owner() + " can remove versions");
        }
        List<Long> onlyHere = new ArrayList<>();
        for (OldVersion version : report.spared()) {
            if (OldVersion.ONLY_COPY.equals(version.neededFor())) onlyHere.add(version.number());
            else output.note("kept v" + version.number() + ": " + version.neededFor());
        }
        if (onlyHere.isEmpty()) return;
        output.note(Advice.of(
                        "kept " + Count.of(onlyHere.size(), "old snapshot")
                                + " that no other online machine has; the owner can prune with rm --keep, or you can delete the oldest: ")
                .command("withdraw " + artifact.withSelector(new Reference.Version(onlyHere.getLast())) + " --force"));
    }

    private Map<String, Object> fields(PruneReport report) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "versions",
                numbers(Stream.concat(report.freed().stream(), freedForRoom.stream())
                        .toList()));
        fields.put("removed", report.removed());
        fields.put("spared", numbers(report.spared()));
        return fields;
    }

    private static List<Long> numbers(List<OldVersion> versions) {
        return versions.stream().map(OldVersion::number).toList();
    }
}
