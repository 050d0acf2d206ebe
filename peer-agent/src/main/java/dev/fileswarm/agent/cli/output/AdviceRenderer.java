package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes advice so that the reader can paste its commands. They get the program's path, the home, the identity and the tracker of
 * the current command. At the shell's prompt, all of these apply already.
 */
@NullMarked
public record AdviceRenderer(Surroundings surroundings, GlobalOptions options) {
    private static final Set<String> WITHOUT_OPTIONS = Set.of("help", "completion");
    private static final Pattern SECRET = Pattern.compile("(#[^.,]*)[.][^,]*");

    public String render(Advice given) {
        Advice advice = given.withOptions("admin", options.ofAdmin);
        return advice.commands().isEmpty() || surroundings.answers().isPrompt()
                ? advice.text()
                : advice.text(this::prefix);
    }

    /** Returns null where there is nothing to try. */
    public @Nullable String renderIfAny(Advice advice) {
        return advice.isEmpty() ? null : render(advice);
    }

    private String prefix(Advice.Command command) {
        if (command.audience() != Advice.Audience.READER) return command.prefix();
        String program = ShellWord.of(surroundings.program().calledAs()) + " ";
        String full = program + home() + identity(command) + tracker();
        if (full.equals(command.prefix())) return full; // without loading the list of commands
        String name = command.name();
        if (!surroundings.program().commandsAndLauncherWords().contains(name)) return command.prefix();
        return surroundings.program().commands().contains(name) && !WITHOUT_OPTIONS.contains(name) ? full : program;
    }

    private String home() {
        if (options.system || surroundings.environment().containsKey("FILESWARM_SERVICE")) return "--system ";
        return options.home == null ? "" : option("--home", options.home.toString());
    }

    private String identity(Advice.Command command) {
        if (command.identity() != null) return "--as " + command.identity() + " ";
        return options.as == null ? "" : option("--as", options.as);
    }

    private String tracker() {
        return options.tracker == null
                ? ""
                : option("--tracker", SECRET.matcher(options.tracker).replaceAll("$1"));
    }

    private static String option(String name, String value) {
        return name + " " + ShellWord.of(value) + " ";
    }
}
