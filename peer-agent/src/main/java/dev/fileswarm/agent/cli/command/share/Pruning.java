package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.PruneListener;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Removes an artifact's old versions, for {@code rm --keep} and {@code admin prune}. */
@NullMarked
public final class Pruning {
    private final Invocation invocation;
    private final Output output;
    private final Reference artifact;
    private final int keep;
    private final Versions source;

    /** The artifact's versions, as the owner's agent or the operator reaches them. */
    public interface Versions {
        /** Those that are not among the {@code keep} newest, newest first. */
        List<OldVersion> beyond(int keep) throws AgentException, IOException, InterruptedException;

        void remove(List<OldVersion> versions, Runnable afterEach)
                throws AgentException, IOException, InterruptedException;
    }

    /** Shows how many versions are gone, until it is closed. */
    record Progress(Output output) implements PruneListener, AutoCloseable {
        @Override
        public void progress(int done, int total) {
            output.progress("removing old versions: " + done + " of " + total);
        }

        @Override
        public void close() {
            output.progress("");
        }
    }

    public Pruning(Invocation invocation, Reference artifact, int keep, Versions source) {
        this.invocation = invocation;
        this.output = invocation.output();
        this.artifact = artifact;
        this.keep = keep;
        this.source = source;
    }

    public static void requireValid(int keep) {
        if (keep < 1) throw CommandFailure.usage("invalid value " + keep + " for --keep", "use 1 or more");
    }

    public void preview() throws AgentException, IOException, InterruptedException {
        printResult(printPlan(), /* dryRun= */ true);
    }

    /** Shows what will go, and removes it unless the user declines. */
    public void run(boolean isConfirmed) throws AgentException, IOException, InterruptedException {
        List<OldVersion> planned = printPlan();
        if (!planned.isEmpty() && !isConfirmed) new Confirmation(invocation).beforeRemoval(describe(planned));
        printResult(planned.isEmpty() ? planned : remove(planned), /* dryRun= */ false);
    }

    /** Returns the versions that are not needed. */
    private List<OldVersion> printPlan() throws AgentException, IOException, InterruptedException {
        List<OldVersion> old = source.beyond(keep);
        Table table = new Table(output, "old-version", "VERSION", "SIZE", "ACTION");
        for (OldVersion version : old) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("reference", version.reference());
            fields.put("size", version.size());
            fields.put("neededFor", version.neededFor());
            table.add(
                    fields,
                    "v" + version.number(),
                    Sizes.of(version.size()),
                    version.neededFor() == null ? "remove" : "keep: " + version.neededFor());
        }
        table.print(artifact + " has no more than " + Count.of(keep, "version"));
        return old.stream().filter(version -> version.neededFor() == null).toList();
    }

    /** Looks again first, because a rollout may have come to need a version while the user was reading the question. */
    private List<OldVersion> remove(List<OldVersion> planned) throws AgentException, IOException, InterruptedException {
        List<OldVersion> unneeded = source.beyond(keep).stream()
                .filter(Set.copyOf(planned)::contains)
                .toList();
        AtomicInteger done = new AtomicInteger();
        try (Progress shown = new Progress(output)) {
            source.remove(unneeded.reversed(), () -> shown.progress(done.incrementAndGet(), unneeded.size()));
        }
        return unneeded;
    }

    private void printResult(List<OldVersion> versions, boolean dryRun) {
        output.done((dryRun ? "would remove " : "removed ") + describe(versions));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("versions", versions.stream().map(OldVersion::number).toList());
        fields.put("dryRun", dryRun);
        output.result(fields);
    }

    private String describe(List<OldVersion> versions) {
        return Count.of(versions.size(), "version") + " of " + artifact;
    }
}
