package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.protocol.rollout.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Shortens the reason that a subscriber gives for a failure. The error of a hook is at the end of its output. */
final class ReasonLines {
    private static final int LAST_LINES = 6;

    private ReasonLines() {}

    /** The first line and the last lines of each run of the hook, whole. */
    static List<String> excerpt(String reason) {
        return runs(reason).map(ReasonLines::shortened).flatMap(List::stream).toList();
    }

    /** The line that most likely names the error. */
    static String last(String reason) {
        List<String> lines = runs(reason).findFirst().orElseThrow();
        return lines.isEmpty() ? "" : lines.getLast().strip();
    }

    /** A hook that has failed runs again for the former version. */
    private static Stream<List<String>> runs(String reason) {
        return Stream.of(Printable.text(reason).split("\n(?=" + Report.REVERT_MARKER + ")", 2))
                .map(run -> run.lines().filter(line -> !line.isBlank()).toList());
    }

    private static List<String> shortened(List<String> lines) {
        if (lines.size() <= LAST_LINES + 2) return lines;
        List<String> kept = new ArrayList<>(List.of(lines.getFirst(), "..."));
        kept.addAll(lines.subList(lines.size() - LAST_LINES, lines.size()));
        return kept;
    }
}
