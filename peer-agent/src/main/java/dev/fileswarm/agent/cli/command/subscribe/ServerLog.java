package dev.fileswarm.agent.cli.command.subscribe;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.fleet.attach.client.Attacher;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** Prints what happens to an {@link AttachedServer}, in the lines of a {@code subscribe --run} that has its own agent. */
final class ServerLog implements Attacher.Listener {
    private final Output output;
    private final String reference;

    /** Used only by the thread that calls {@link #show}. */
    private String shown = "";

    ServerLog(Output output, String reference) {
        this.output = output;
        this.reference = reference;
    }

    void say(Advice line) {
        if (output.isJson()) output.event("log", Map.of("text", line.text()));
        else output.done(output.isForPerson() ? ReasonLines.excerpt(line, output) : line);
    }

    /** Tells what only the agent knows, if it has changed. */
    void show(SubscriptionStatus status) {
        SubscriberProgress progress = status.progress();
        boolean isHealthy = status.health()
                .filter(health -> health.is(Health.Status.HEALTHY))
                .isPresent();
        if (status.wantedVersion() == null && status.liveVersion() == null) {
            once(Advice.of("waiting for a version of " + reference + ": ").and(progress.explanation()), output::note);
        } else if (progress.state() == State.FAILED) {
            String subject = status.wantedVersion() == null ? "" : "v" + status.wantedVersion() + " is not live: ";
            once(Advice.of(reference + ": " + subject).and(progress.explanation()), this::say);
        } else if (progress.state() == State.LIVE && isHealthy) {
            TagPattern tag = status.subscription().pattern();
            once(
                    Advice.of(tag.owner() + "/" + tag.name() + ":v" + status.wantedVersion() + " is live in "
                            + status.folder() + "/current"),
                    this::say);
        }
    }

    private void once(Advice line, Consumer<Advice> printer) {
        if (!line.text().equals(shown)) printer.accept(line);
        shown = line.text();
    }

    @Override
    public void waitingFor(String what) {
        // The agent's status also says why.
    }

    @Override
    public void attached(Reference tag, long version) {
        // The version is live only once the agent says so.
    }

    @Override
    public void reconnected(Path folder) {
        output.note("reconnected to the agent");
    }

    @Override
    public void notice(String sentence) {
        say(Advice.of(reference + ": " + sentence));
    }

    @Override
    public void warn(String problem) {
        output.warn(ReasonLines.forLog(problem, output));
    }
}
