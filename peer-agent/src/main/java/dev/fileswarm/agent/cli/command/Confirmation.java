package dev.fileswarm.agent.cli.command;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Asks a person before a step that cannot be undone. Scripts are not asked. */
@NullMarked
public record Confirmation(Invocation invocation) {
    private static final Set<String> YES = Set.of("y", "yes");

    /** Whether a warning is followed by a question. */
    public boolean isInteractive() {
        return invocation.surroundings().answers().isPerson()
                && !invocation.output().isJson()
                && !invocation.isJob();
    }

    /** Any answer but yes means no, and so does the end of the input. */
    public boolean ask(String question) {
        invocation.output().progress("");
        String answer = invocation
                .surroundings()
                .answers()
                .ask(invocation.output().question(question + " [y/N] "))
                .orElse("");
        return YES.contains(answer.toLowerCase(Locale.ROOT));
    }

    /** Fails if a person declines. */
    public void beforeRemoval(String subject) {
        if (invocation.surroundings().answers().isPerson() && !ask("Remove " + subject + "? This cannot be undone."))
            throw new CommandFailure(ErrorCode.NOT_CONFIRMED, "nothing was removed", "answer \"y\", or pass --yes");
    }

    /** A request that a review may refuse. */
    public interface Reviewed<T> {
        T run(List<String> allowed) throws AgentException, IOException, InterruptedException;
    }

    /**
     * Runs a request. If its review refuses, a script fails. A person sees the findings, and a yes repeats the request with exactly those allowed.
     *
     * @param question such as {@code Push anyway?}
     */
    public <T> T reviewed(String question, List<String> allowed, Reviewed<T> request)
            throws AgentException, IOException, InterruptedException {
        List<String> answered = new ArrayList<>(allowed);
        while (true) {
            try {
                return request.run(List.copyOf(answered));
            } catch (Refusal refusal) {
                if (!isInteractive()) throw refusal;
                refusal.texts().forEach(invocation.output()::warn);
                if (!ask(question))
                    throw new CommandFailure(ErrorCode.NOT_CONFIRMED, refusal.outcome(), refusal.advice());
                answered.addAll(refusal.texts());
            }
        }
    }
}
