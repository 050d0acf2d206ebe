package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command that the manual shows behind a machine's prompt.
 *
 * @param output lines that it prints among others, where {@code ...} stands for any text
 */
record PageStep(String machine, String command, String output) {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final Pattern STEP = Pattern.compile("(?m)^([\\w-]+)\\$ (.+)\n((?:(?![\\w-]+\\$ |```).+\n)*)");

    /** Reads a page's steps. The machines get a prefix, because test classes share a tracker. */
    static List<PageStep> parse(String page, String namePrefix) {
        return STEP.matcher(page.replaceAll("\\b(anna|ben|carl|vault)\\b", namePrefix + "$1"))
                .results()
                .map(step -> new PageStep(step.group(1), step.group(2), step.group(3)))
                .toList();
    }

    /** Fills in a shell variable that the page tells its reader to set. */
    PageStep with(String variable, String value) {
        return new PageStep(machine, command.replace("${" + variable + "}", value), output);
    }

    /** Runs the command, checks its result and returns its output. Where the page tells its reader to wait, the command is repeated. */
    String check(Fileswarm fileswarm, Path userHome) {
        if (!command.endsWith("# after a moment")) return checkOnce(fileswarm, userHome);
        AtomicReference<String> printed = new AtomicReference<>("");
        await(command).atMost(Fileswarm.TIMEOUT).untilAsserted(() -> printed.set(checkOnce(fileswarm, userHome)));
        return printed.get();
    }

    private String checkOnce(Fileswarm fileswarm, Path userHome) {
        Fileswarm.Result result = run(fileswarm, userHome.toString());
        String printed = result.out() + result.err();

        assertThat(result.status())
                .as("%s%n%s", command, printed)
                .isEqualTo(command.endsWith("# exits with status 1") ? 1 : 0);
        linePatterns().forEach(line -> assertThat(printed).as(command).containsPattern(line));
        return printed;
    }

    private Stream<String> linePatterns() {
        return output.lines()
                .map(line -> Stream.of(line.strip().split("\\.\\.\\.", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*", "(?m)^\\s*", "$")));
    }

    private Fileswarm.Result run(Fileswarm fileswarm, String userHome) {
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
}
