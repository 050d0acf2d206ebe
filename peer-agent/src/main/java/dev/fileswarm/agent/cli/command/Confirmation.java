package dev.fileswarm.agent.cli.command;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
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

    /** Warns if the paths have private files, and fails if a person then declines. */
    public void beforeOffer(TreesService trees, List<String> paths) throws AgentException, IOException {
        List<String> concerns = trees.offerConcerns(paths);
        concerns.forEach(invocation.output()::warn);
        if (!concerns.isEmpty() && isInteractive() && !ask("Offer anyway?"))
            throw new CommandFailure(
                    ErrorCode.NOT_CONFIRMED,
                    "nothing was offered",
                    Advice.of("answer \"y\", or let one more machine read the artifact: ")
                            .command("readers ARTIFACT add NAME"));
    }
}
