package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.cli.command.help.LauncherWord;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** The {@code fileswarm} program, as its commands see it. */
@NullMarked
final class Fileswarm implements Program {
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
