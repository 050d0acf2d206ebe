package dev.fileswarm.agent.cli.process;

import dev.fileswarm.agent.base.model.AgentVersion;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/**
 * The command line as a whole. Help, hints and the shell need to know every command, and reach the commands through this interface
 * because the list of commands depends on them.
 */
@NullMarked
public interface Program {
    /** The status of a command in the agent that has done nothing, and that its client must run. */
    int DECLINED = -1;

    /** The checkpoint of a command that has succeeded and printed everything. */
    String FINISHED = "";

    /** The names and aliases of the commands, sorted. */
    Set<String> commands();

    /** Everything that may follow {@code fileswarm}, sorted: the commands, and the words that the launcher handles itself. */
    Set<String> commandsAndLauncherWords();

    /** A parser for the arguments. It has the command that they name, or all commands if they name none. */
    CommandLine commandLine(Surroundings surroundings, List<String> arguments);

    /** Runs a command line in this process and returns its exit status. */
    int run(Surroundings surroundings, List<String> arguments);

    /** The name or path by which the user started the program. */
    String calledAs();

    /** Whether the command runs in the agent's process, for a client. */
    boolean isInAgent();

    /** Tells such a command's client how to continue if the agent exits. */
    void checkpoint(String remainder);

    /** The program as such a command sees it. */
    Program inAgent(String clientCalledAs, Consumer<String> clientCheckpoints);

    /** The class that starts the program in another JVM. */
    Class<?> mainClass();

    /** The version in the jar's manifest. */
    static String version() {
        return AgentVersion.CURRENT;
    }
}
