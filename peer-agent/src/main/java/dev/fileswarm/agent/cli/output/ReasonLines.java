package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.base.text.WordWrap;
import dev.fileswarm.protocol.rollout.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Shortens the reason that a subscriber gives: a cause, followed by the end of a hook's, check's or server's log. Every line after the
 * first is marked, so that another machine's text cannot pass for this program's.
 */
@NullMarked
public final class ReasonLines {
    private static final int LOG_LINES = 4;
    private static final int JSON_LOG_LINES = 6;

    private static final int MAX_INLINE_CELLS = 160;

    /** The room for a note's label and the mark. */
    private static final int MARGIN_CELLS = 15;

    /** The log starts on the line of the cause, which may have colons of its own. */
    private static final Pattern CAUSE_AND_LOG = Pattern.compile(
            "(.*?\\b(?:exited with status|timed out after|got HTTP|got no answer|was ended by)\\b.*?): (.*)");

    private static final String SERVER_OUTPUT = "; the server's output ends";
    private static final Pattern AROUND_CAUSE =
            Pattern.compile("^current is left at [^;]*; |" + SERVER_OUTPUT + "$|;$");
    private static final Pattern ERROR = Pattern.compile(
            "(?i)error|exception|fail|fatal|panic|cannot|denied|invalid|not found|no such|out of memory");

    /** One run of a hook, check or server. */
    private record Run(String cause, List<String> log) {
        static Run of(List<String> lines) {
            if (lines.isEmpty()) return new Run("", List.of());
            List<String> log = new ArrayList<>(lines.subList(1, lines.size()));
            Matcher first = CAUSE_AND_LOG.matcher(lines.getFirst());
            if (!first.matches()) return new Run(lines.getFirst(), log);
            // An agent indents all but the first line of an attached program's text.
            boolean isIndented = !log.isEmpty() && log.stream().allMatch(line -> line.startsWith(" "));
            if (!first.group(2).equals("...")) log.addFirst((isIndented ? " " : "") + first.group(2));
            return new Run(first.group(1), log);
        }

        /** A server's first errors name the cause, and later ones its effects. A traceback has the cause at its end. */
        List<String> usefulLines() {
            if (log.size() <= LOG_LINES) return log;
            List<Integer> errors = IntStream.range(0, log.size())
                    .filter(i -> ERROR.matcher(log.get(i)).find())
                    .boxed()
                    .toList();
            if (errors.isEmpty()) return log.subList(log.size() - LOG_LINES, log.size());
            Set<Integer> kept = new TreeSet<>(List.of(errors.getLast(), log.size() - 1));
            errors.stream().limit(LOG_LINES - 2).forEach(kept::add);
            return kept.stream().map(log::get).toList();
        }
    }

    private ReasonLines() {}

    /** What happened, in one line and without the log. */
    public static String cause(String reason) {
        return AROUND_CAUSE
                .matcher(Run.of(runs(reason).getFirst()).cause())
                .replaceAll("")
                .strip();
    }

    /** The lines of the log that most likely explain the cause; empty if there is no log. */
    public static List<String> usefulLines(String reason) {
        return Run.of(runs(reason).getFirst()).usefulLines();
    }

    /** The cause of each run, above the useful lines of its log. A short reason stays as it is, and so does any reason in JSON. */
    public static String excerpt(String reason, Output output) {
        return layout(reason, output, Run::usefulLines);
    }

    /** The same for advice. Advice that names a command is this program's own, and has no log. */
    public static Advice excerpt(Advice reason, Output output) {
        return reason.commands().isEmpty() ? Advice.of(excerpt(reason.text(), output)) : reason;
    }

    /** The same for a supervisor's own stderr. A log file gets every line, since it may have the only copy of a hook's output. */
    public static String forLog(String reason, Output output) {
        return layout(reason, output, output.isForPerson() ? Run::usefulLines : Run::log);
    }

    private static String layout(String reason, Output output, Function<Run, List<String>> shownLines) {
        if (output.isJson() || (!reason.contains("\n") && TextWidth.of(reason) <= MAX_INLINE_CELLS)) return reason;
        List<String> lines = new ArrayList<>();
        for (List<String> text : runs(reason)) {
            Run run = Run.of(text);
            lines.add(run.cause().endsWith(SERVER_OUTPUT) ? run.cause() + ":" : run.cause());
            for (String line : shownLines.apply(run)) lines.addAll(rows(line, output));
        }
        return String.join(output.isForPerson() ? "\n| " : "\n    | ", lines);
    }

    /** The first line and the last lines of each run, as a rollout's JSON error has them. */
    public static String ends(String reason) {
        return runs(reason).stream()
                .map(ReasonLines::endsOfRun)
                .flatMap(List::stream)
                .collect(Collectors.joining("\n    | "));
    }

    /** A terminal gives a long line two rows. */
    private static List<String> rows(String line, Output output) {
        if (!output.isForPerson()) return List.of(line);
        int cells = Math.max(MARGIN_CELLS, output.columns() - MARGIN_CELLS);
        List<String> rows = WordWrap.lines(line, cells).stream()
                .flatMap(row -> TextWidth.split(row, cells).stream())
                .toList();
        if (rows.size() <= 1) return rows;
        String rest = line.substring(rows.getFirst().length()).strip();
        return List.of(rows.getFirst(), "  " + TextWidth.truncate(rest, cells));
    }

    /** A hook that has failed runs again for the former version. */
    private static List<List<String>> runs(String reason) {
        return Stream.of(Printable.text(reason).split("\n(?=" + Report.REVERT_MARKER + ")", 2))
                .map(run -> run.lines().filter(line -> !line.isBlank()).toList())
                .toList();
    }

    private static List<String> endsOfRun(List<String> lines) {
        if (lines.size() <= JSON_LOG_LINES + 2) return lines;
        List<String> kept = new ArrayList<>(List.of(lines.getFirst(), "..."));
        kept.addAll(lines.subList(lines.size() - JSON_LOG_LINES, lines.size()));
        return kept;
    }
}
