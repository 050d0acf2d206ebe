package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Farewell;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.service.rollout.RolloutRequest;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Pushes, and asks a person about the name and about the findings of the review. */
@NullMarked
final class PushQuestion {
    private PushQuestion() {}

    /** Asks a person who gave no name whether a working copy goes to its own artifact, and returns that reference after a yes. */
    static Optional<String> proposeName(Invocation invocation, Path source, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        Confirmation confirmation = new Confirmation(invocation);
        if (!confirmation.isInteractive()) return Optional.empty();
        TreesService trees = invocation.agent().start(limits).trees();
        FolderStatus copy =
                trees.foldersAt(source.toString()).stream().findFirst().orElse(null);
        if (copy == null
                || copy.artifact().isNamedBy(invocation.member().requireName() + "/" + source.getFileName())
                || copy.parts().stream().noneMatch(part -> part.path().isEmpty() && part.coversFolder()))
            return Optional.empty();
        try {
            trees.checkRollout(
                    new RolloutRequest(copy.artifact().latest(), new Reference.Tag(copy.tag()), Strategy.NONE));
        } catch (AgentException notWritable) {
            return Optional.empty();
        }
        String reference = copy.artifact().at(new Reference.Tag(copy.tag())).toString();
        String question = Printable.escaped(String.valueOf(source.getFileName())) + " is a working copy. Push to "
                + reference + "?";
        return confirmation.ask(question) ? Optional.of(reference) : Optional.empty();
    }

    static PushReport push(Invocation invocation, TreesService trees, PushRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        Confirmation confirmation = new Confirmation(invocation);
        PushRequest.Builder answered = request.toBuilder();
        return confirmation.reviewed("Push anyway?", request.allowed(), allowed -> {
            try {
                return pushUntilInterrupted(trees, answered.allowed(allowed).build(), listener, invocation.isJob());
            } catch (Refusal refusal) {
                Finding first = refusal.findings().getFirst();
                if (first.kind() != Finding.Kind.GITIGNORED
                        || !confirmation.isInteractive()
                        || answered.build().usesGitignore() != null) throw refusal;
                answered.usesGitignore(!confirmation.ask(first.text() + ". Push them too?"));
                return pushUntilInterrupted(trees, answered.build(), listener, invocation.isJob());
            }
        });
    }

    /** After Ctrl-C, says whether the version is published. A job handles the signal itself, and interrupts this thread. */
    static PushReport pushUntilInterrupted(
            TreesService trees, PushRequest request, AgentListener listener, boolean isJob)
            throws IOException, AgentException, InterruptedException {
        AtomicReference<@Nullable String> published = new AtomicReference<>();
        AgentListener noting = event -> {
            if (event instanceof AgentEvent.Published(String reference)) published.set(reference);
            listener.on(event);
        };
        try {
            return isJob ? trees.push(request, noting) : Farewell.before(() -> trees.push(request, noting));
        } catch (InterruptedException e) {
            if (published.get() == null) throw e;
            throw new CommandFailure(
                    ErrorCode.INTERRUPTED,
                    "interrupted, but " + published.get() + " is already published",
                    Advice.toRepeat("run the command again to finish it, which is safe"));
        }
    }
}
