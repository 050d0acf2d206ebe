package dev.fileswarm.agent.cli.command;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.List;

/** Text that needs no quotes: the remaining words of a command line, in one. */
public final class TextArguments {
    private TextArguments() {}

    /** A command that marks itself so reads no options after its first word, so that a text may hold dashes. */
    public interface TakesText {}

    /** The words in one; a failure where there are none to speak of. */
    public static String joined(List<String> words) {
        String text = String.join(" ", words);
        if (!text.isBlank()) return text;
        throw new CommandFailure(ErrorCode.EMPTY_MESSAGE, "the message is empty", "add the text to send");
    }
}
