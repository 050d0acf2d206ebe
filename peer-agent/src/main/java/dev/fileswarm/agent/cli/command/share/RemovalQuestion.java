package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Asks a person to confirm a removal. Scripts are not asked. */
@NullMarked
final class RemovalQuestion {
    private static final Set<String> YES = Set.of("y", "yes");

    private RemovalQuestion() {}

    /** Fails unless the answer is yes. */
    static void ask(Invocation invocation, String subject) {
        Answers answers = invocation.surroundings().answers();
        if (!answers.isPerson()) return;
        String question = "Remove " + subject + "? This cannot be undone. [y/N] ";
        String answer = answers.ask(invocation.output().question(question)).orElse("");
        if (YES.contains(answer.toLowerCase(Locale.ROOT))) return;
        throw new CommandFailure(ErrorCode.NOT_CONFIRMED, "nothing was removed", "answer \"y\", or pass --yes");
    }
}
