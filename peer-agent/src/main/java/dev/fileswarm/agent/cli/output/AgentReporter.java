package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Prints the events of a long call to the agent: as text, as a progress bar on a terminal, or as JSON lines. */
@NullMarked
public final class AgentReporter implements AgentListener {
    private final Output output;
    private final DownloadMeter meter;
    private boolean hasWarned;

    public AgentReporter(Output output) {
        this(output, System::nanoTime);
    }

    AgentReporter(Output output, LongSupplier nanos) {
        this.output = output;
        this.meter = new DownloadMeter(output, nanos);
    }

    @Override
    public void on(AgentEvent event) {
        boolean isInternal = event instanceof AgentEvent.Imported || event instanceof AgentEvent.Published;
        if (output.isJson() && !isInternal && !(event instanceof AgentEvent.Warning))
            output.event(typeOf(event), RecordFields.of((Record) event));
        switch (event) {
            case AgentEvent.Hashing hashing ->
                output.progress(hashing.stepName() + " " + hashing.file(), hashing.bytes(), hashing.totalBytes());
            case AgentEvent.Offered offered -> offered(offered);
            case AgentEvent.Refused refused -> refused(refused);
            case AgentEvent.Progress progress -> meter.update(progress);
            case AgentEvent.Imported _, AgentEvent.Published _ -> {}
            case AgentEvent.Note note -> meter.noteOnce(note.text());
            case AgentEvent.Warning warning -> {
                hasWarned = true;
                output.warn(warning.text());
            }
        }
    }

    private static String typeOf(AgentEvent event) {
        return event.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    private void offered(AgentEvent.Offered offered) {
        if (output.isJson()) return;
        String name = offered.share().name();
        String chunks = switch (offered.share().chunks()) {
            case 0 -> "no chunks";
            case 1 -> "chunk 0";
            default -> "chunks 0 to " + (offered.share().chunks() - 1);
        };
        output.line((offered.alreadyOffered() ? "already-offered " : "offered ") + name + "  "
                + offered.share().content() + "  " + Sizes.of(offered.share().size()) + ", " + chunks);
        if (offered.replaced() != null)
            output.note("replaced the earlier offer of " + name + " (" + offered.replaced() + ")");
        if (offered.pending()) notePending(name);
    }

    /** Says why an offer is not listed yet, unless the agent's warning has done so. */
    public void notePending(String name) {
        if (!hasWarned) output.note("the tracker is unreachable; " + name + " will be listed when it is back");
    }

    private void refused(AgentEvent.Refused refused) {
        if (output.isJson()) return;
        output.warn("cannot offer " + Printable.escaped(refused.file()) + ": " + Printable.of(refused.message()));
    }
}
