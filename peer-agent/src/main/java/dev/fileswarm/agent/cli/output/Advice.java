package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Completes the commands in what a person is told, so that they can be pasted: the program is called as it was now, for the home,
 * the identity and the tracker that it was given. At the shell's prompt all that holds already.
 */
public final class Advice {
    /** Leaves out commands for other people and machines. */
    private static final Pattern COMMAND =
            Pattern.compile("(?<![\\w/])(?<! to run: )(?<!on each machine: )fileswarm (--as \\S+ )?(?=([a-z][a-z-]*))");

    private static final Set<String> WITHOUT_OPTIONS = Set.of("help", "completion");
    private static final Pattern SECRET = Pattern.compile("(#[^.,]*)[.][^,]*");

    private final Program fileswarm;
    private final boolean isNeeded;
    private final String program;
    private final String home;
    private final String identity;
    private final String tracker;

    private Advice(Program fileswarm, boolean isNeeded, String program, String home, String identity, String tracker) {
        this.fileswarm = fileswarm;
        this.isNeeded = isNeeded;
        this.program = program;
        this.home = home;
        this.identity = identity;
        this.tracker = tracker;
    }

    public static Advice of(Surroundings surroundings, GlobalOptions options) {
        String home = options.home == null ? "" : "--home " + quoted(options.home.toString()) + " ";
        if (options.system || surroundings.environment().containsKey("FILESWARM_SERVICE")) home = "--system ";
        String identity = options.as == null ? "" : "--as " + quoted(options.as) + " ";
        String tracker = options.tracker == null
                ? ""
                : "--tracker " + quoted(SECRET.matcher(options.tracker).replaceAll("$1")) + " ";
        String program = quoted(System.getProperty("fileswarm.called", "fileswarm")) + " "; // the launcher tells
        boolean isPlain = (home + identity + tracker).isEmpty() && program.equals("fileswarm ");
        return new Advice(
                surroundings.program(),
                !isPlain && !surroundings.answers().isPrompt(),
                program,
                home,
                identity,
                tracker);
    }

    /** @param text null for nothing, which stays so */
    public String complete(String text) {
        return text == null || !isNeeded
                ? text
                : COMMAND.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(beginning(found.group(1), found.group(2))));
    }

    /** @param other the identity that the text names; null where it names none */
    private String beginning(String other, String word) {
        if (!fileswarm.commandsAndLauncherWords().contains(word)) return "fileswarm "; // a word about the program
        boolean takesOptions = fileswarm.commands().contains(word) && !WITHOUT_OPTIONS.contains(word);
        return takesOptions ? program + home + (other == null ? identity : other) + tracker : program;
    }

    /** For a shell. */
    public static String quoted(String word) {
        return ShellWord.of(word);
    }
}
