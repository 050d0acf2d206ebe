package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command that docs/tutorial.md shows behind a machine's prompt. The shared tracker stands in for Anna's. */
@ExtendWith(SharedTracker.class)
class TutorialTest {
    private static final Path PAGE = Fileswarm.CHECKOUT.resolve("docs/tutorial.md");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final Pattern STEP = Pattern.compile("(?m)^([\\w-]+)\\$ (.+)\n((?:(?![\\w-]+\\$ |```).+\n)*)");

    /** A command and the lines that it prints among others, where {@code ...} stands for any text. */
    private record Step(String machine, String command, String output) {
        int status() {
            return command.endsWith("# exits with status 1") ? 1 : 0;
        }

        Stream<String> linePatterns() {
            return output.lines()
                    .map(line -> Stream.of(line.strip().split("\\.\\.\\.", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*", "(?m)^\\s*", "$")));
        }
    }

    @Test
    void every_command_does_what_the_page_shows(Tracker tracker, @TempDir Path folder) throws IOException {
        List<Step> steps = steps(tracker);
        assertThat(steps).anyMatch(step -> step.command().startsWith("fileswarm rollback"));

        try (Network network = Network.join(tracker, folder)) {
            for (Step step : steps) {
                String userHome = network.folder(step.machine() + "-files").toString();
                Fileswarm.Result result =
                        run(step.command(), userHome, Fileswarm.inProcess(folder.resolve(step.machine())));
                String printed = result.expect(step.status()).out() + result.err();

                step.linePatterns()
                        .forEach(line -> assertThat(printed).as(step.command()).containsPattern(line));
            }
        }
    }

    private static Fileswarm.Result run(String command, String userHome, Fileswarm fileswarm) {
        if (!command.startsWith("fileswarm "))
            return fileswarm
                    .with("HOME", userHome)
                    .through("bash", "-ec", command)
                    .run();
        return fileswarm
                .onTerminal()
                .run(WORD.matcher(command)
                        .results()
                        .skip(1)
                        .takeWhile(word -> !word.group().equals("#"))
                        .map(word -> word.group(1) != null
                                ? word.group(1)
                                : word.group().replace("~", userHome))
                        .toArray(String[]::new));
    }

    /** With the tracker's address, and with names that no other class registers there. */
    private static List<Step> steps(Tracker tracker) throws IOException {
        String page = Files.readString(PAGE)
                .replaceAll("\\b(anna|ben)\\b", "tutorial-$1")
                .replace("LINK", tracker.url());
        return STEP.matcher(page)
                .results()
                .map(step -> new Step(step.group(1), step.group(2), step.group(3)))
                .toList();
    }
}
