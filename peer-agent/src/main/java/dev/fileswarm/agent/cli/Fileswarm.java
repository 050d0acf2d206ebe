package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.cli.command.help.LauncherWord;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** The {@code fileswarm} program, as its commands see it. */
@NullMarked
record Fileswarm(String calledAs, boolean isInAgent, Consumer<String> checkpoints) implements Program {
    Fileswarm() {
        this(System.getProperty("fileswarm.called", "fileswarm"), /* isInAgent= */ false, _ -> {});
    }

    @Override
    public Program inAgent(String clientCalledAs, Consumer<String> clientCheckpoints) {
        return new Fileswarm(clientCalledAs, /* isInAgent= */ true, clientCheckpoints);
    }

    @Override
    public void checkpoint(String remainder) {
        checkpoints.accept(remainder);
    }

    @Override
    public Set<String> commands() {
        return Commands.ALL.names();
    }

    @Override
    public Set<String> commandsAndLauncherWords() {
        Set<String> words = new TreeSet<>(commands());
        for (LauncherWord word : LauncherWord.available()) words.add(word.word());
        return words;
    }

    @Override
    public CommandLine commandLine(Surroundings surroundings, List<String> arguments) {
        return Main.commandLine(surroundings, arguments);
    }

    @Override
    public int run(Surroundings surroundings, List<String> arguments) {
        return Main.run(surroundings, arguments);
    }

    @Override
    public Class<?> mainClass() {
        return Main.class;
    }
}
