package dev.fileswarm.agent.cli.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that every command takes, before or after its name. */
public class GlobalOptions {
    /** Global options that are followed by a value. */
    private static final Set<String> VALUE_OPTIONS = Set.of("--home", "--as", "--tracker");

    @Option(
            names = "--home",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Folder for the key, settings and state (default: FILESWARM_HOME, then ~/.fileswarm).")
    public Path home;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Use another identity in the same home folder.")
    public String as;

    @Option(
            names = "--system",
            scope = ScopeType.INHERIT,
            description = "Address the system service instead of your own agent; needs root.")
    public boolean system;

    @Option(
            names = "--tracker",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description =
                    "Trackers for this command, comma-separated (default: FILESWARM_TRACKER, then config.toml, then "
                            + "http://127.0.0.1:8420).")
    public String tracker;

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Print JSON lines, on stdout and stderr.")
    public boolean json;

    @Option(
            names = {"-q", "--quiet"},
            scope = ScopeType.INHERIT,
            description = "Print only results, warnings and errors.")
    public boolean quiet;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show help for a command.")
    boolean help;

    /** Those with which {@code admin} has found its tracker, quoted for a shell, each after a space. Its advice repeats them. */
    public String ofAdmin = "";

    /** The options as they would be typed, for another command with the same ones. */
    public final List<String> asArguments() {
        List<String> arguments = asArgumentsWithoutTracker();
        if (tracker != null) arguments.add("--tracker=" + tracker);
        return arguments;
    }

    /** The same for a command that asks another tracker. */
    public final List<String> asArgumentsWithoutTracker() {
        List<String> arguments = new ArrayList<>();
        if (home != null) arguments.add("--home=" + home);
        if (as != null) arguments.add("--as=" + as);
        if (system) arguments.add("--system");
        if (json) arguments.add("--json");
        if (quiet) arguments.add("--quiet");
        return arguments;
    }

    /** The first argument that is neither an option nor an option's value; null where there is none. */
    public static String commandWord(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (!argument.startsWith("-")) return argument;
            if (VALUE_OPTIONS.contains(argument)) i++;
        }
        return null;
    }

    /** The arguments without {@code --home}, {@code --as}, {@code --tracker} and their values. */
    public static List<String> withoutValueOptions(List<String> arguments) {
        List<String> kept = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (VALUE_OPTIONS.contains(argument)) i++;
            else if (!VALUE_OPTIONS.contains(argument.split("=", 2)[0])) kept.add(argument);
        }
        return kept;
    }
}
