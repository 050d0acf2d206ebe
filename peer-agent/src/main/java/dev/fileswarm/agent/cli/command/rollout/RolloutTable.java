package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.base.text.WordWrap;
import dev.fileswarm.agent.cli.output.ProgressText;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot.Standing;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Lays out a snapshot as totals and a table with one line for each subscriber, failures first. */
final class RolloutTable {
    /** With the totals and the titles, this fits a terminal of 24 lines. */
    static final int SCREEN_ROWS = 15;

    private static final int CHECK_ROWS = 2;
    private static final int SHORT_REASON_CELLS = 24;
    private static final String GAP = "  ";

    private record Column(String title, Function<Subscriber, String> cell) {}

    private static final Column PEER =
            new Column("PEER", subscriber -> subscriber.peer().value());
    private static final Column STATE =
            new Column("STATE", subscriber -> Standing.of(subscriber).toString());
    private static final Column VERSION =
            new Column("VERSION", subscriber -> subscriber.liveVersion() == null ? "" : "v" + subscriber.liveVersion());

    private static final List<Column> TERMINAL_COLUMNS = List.of(
            new Column("MACHINE", PEER.cell()),
            STATE,
            new Column(
                    "STEP",
                    one -> one.step() == null ? "" : Printable.of(one.step().name())),
            ofActivity("PROGRESS", ProgressText::percent),
            ofActivity("SPEED", ProgressText::rate),
            ofActivity("LEFT", ProgressText::time),
            VERSION,
            new Column("REASON", RolloutTable::shortReason));

    /** Scripts rely on these. */
    private static final List<Column> PIPE_COLUMNS = List.of(
            PEER,
            STATE,
            new Column("PROGRESS", RolloutTable::progress),
            new Column("SPEED", RolloutTable::speed),
            VERSION,
            new Column("REASON", RolloutTable::reason));

    private RolloutTable() {}

    /** The lines for a terminal, each cut to {@code cells}. A column that is empty in every row is left out. */
    static List<Style.Span> forTerminal(RolloutSnapshot snapshot, int maxRows, int cells) {
        List<Subscriber> shown = snapshot.byUrgency().stream().limit(maxRows).toList();
        List<Column> columns = TERMINAL_COLUMNS.stream()
                .filter(column ->
                        shown.stream().anyMatch(row -> !column.cell().apply(row).isEmpty()))
                .toList();
        return Stream.concat(lines(headline(snapshot), snapshot, shown, columns).stream(), awaitedCheck(shown, cells))
                .map(line -> line.style().of(TextWidth.truncate(line.text(), cells)))
                .toList();
    }

    /** What the first machine that waits for its server has heard from its check. A cell has no room for that. */
    private static Stream<Style.Span> awaitedCheck(List<Subscriber> shown, int cells) {
        for (Subscriber one : shown) {
            String reason = one.explanation();
            if (reason == null || Standing.of(one) != Standing.STAGED) continue;
            List<String> log = ReasonLines.usefulLines(reason);
            boolean isStarting = one.health() != null && one.health().is(Health.Status.STARTING);
            if (log.isEmpty() && (!isStarting || TextWidth.of(reason) <= SHORT_REASON_CELLS)) continue;
            return Stream.concat(
                            WordWrap.lines(one.peer() + ": " + ReasonLines.cause(reason), cells).stream()
                                    .limit(CHECK_ROWS),
                            log.stream()
                                    .skip(Math.max(0, log.size() - CHECK_ROWS))
                                    .map(line -> "| " + line))
                    .map(Style.FAINT::of);
        }
        return Stream.empty();
    }

    /** The lines for a program: all rows and columns, with a dash in each empty cell. */
    static List<Style.Span> forPipe(RolloutSnapshot snapshot) {
        List<Column> columns = PIPE_COLUMNS.stream()
                .map(column -> new Column(column.title(), column.cell().andThen(cell -> cell.isEmpty() ? "-" : cell)))
                .toList();
        return lines(headline(snapshot), snapshot, snapshot.byUrgency(), columns);
    }

    /** Such as {@code anna/model:v7: canaries first, 1 of 8 live}. */
    static String headline(RolloutSnapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        String phase = switch (rollout.phase()) {
            case STAGING -> "staging everywhere";
            case CANARY -> canaryPhase(rollout);
            case ROLLING -> "in batches of " + rollout.batch();
            case PAUSED, RELEASED, HALTED -> rollout.phase().toString();
        };
        String live = snapshot.subscribers().isEmpty()
                ? "no subscribers"
                : snapshot.in(Standing.LIVE).size() + " of "
                        + snapshot.subscribers().size() + " live";
        return RolloutId.of(rollout).text() + ": " + phase + ", " + live;
    }

    private static String canaryPhase(Rollout rollout) {
        Long seconds = rollout.soakRemainingSeconds();
        if (seconds == null) return "canaries first";
        return rollout.soaking()
                ? "soaking, " + Sizes.time(seconds) + " left"
                : "canaries first, " + Sizes.time(seconds) + " of soak to come";
    }

    private static Column ofActivity(String title, Function<StepProgress, String> cell) {
        return new Column(title, subscriber -> subscriber.activity().map(cell).orElse(""));
    }

    private static List<Style.Span> lines(
            String headline, RolloutSnapshot snapshot, List<Subscriber> shown, List<Column> columns) {
        List<Style.Span> lines = new ArrayList<>();
        lines.add(Style.STRONG.of(Printable.of(headline)));
        if (!snapshot.totals().isEmpty()) lines.add(Style.PLAIN.of(snapshot.totals()));
        if (shown.isEmpty()) return lines;
        List<Integer> widths =
                columns.stream().map(column -> width(column, shown)).toList();
        lines.add(Style.STRONG.of(row(columns.stream().map(Column::title).toList(), widths)));
        for (Subscriber subscriber : shown) {
            List<String> cells = columns.stream()
                    .map(column -> column.cell().apply(subscriber))
                    .toList();
            lines.add(style(Standing.of(subscriber)).of(row(cells, widths)));
        }
        int hidden = snapshot.subscribers().size() - shown.size();
        if (hidden > 0) lines.add(Style.FAINT.of("and " + hidden + " more"));
        return lines;
    }

    private static Style style(Standing state) {
        return switch (state) {
            case FAILED, UNHEALTHY -> Style.ERROR;
            case OFFLINE -> Style.WARNING;
            case LIVE -> Style.SUCCESS;
            case DOWNLOADING, WAITING, STAGED -> Style.PLAIN;
        };
    }

    private static int width(Column column, List<Subscriber> rows) {
        return Stream.concat(Stream.of(column.title()), rows.stream().map(column.cell()))
                .mapToInt(TextWidth::of)
                .max()
                .orElse(0);
    }

    private static String row(List<String> cells, List<Integer> widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            line.append(cells.get(i))
                    .repeat(" ", widths.get(i) - TextWidth.of(cells.get(i)))
                    .append(GAP);
        }
        return line.toString().stripTrailing();
    }

    private static String progress(Subscriber subscriber) {
        Long done = subscriber.bytesDone();
        Long total = subscriber.bytesTotal();
        if (Standing.of(subscriber) != Standing.DOWNLOADING || done == null || total == null || total <= 0) return "";
        return Math.clamp((long) (100.0 * done / total), 0, 100) + "%";
    }

    private static String speed(Subscriber subscriber) {
        Long bytesPerSecond = subscriber.bytesPerSecond();
        return Standing.of(subscriber) != Standing.DOWNLOADING || bytesPerSecond == null
                ? ""
                : Count.rate((double) bytesPerSecond);
    }

    /** The subscriber's own words, sanitized to one line, after a mark if it is a canary. */
    static String reason(Subscriber subscriber) {
        return reason(subscriber, Printable::of);
    }

    /** The headline tells of a halt, so the rows do not. */
    private static String shortReason(Subscriber subscriber) {
        return reason(subscriber, text -> text.equals("the rollout is halted") ? "" : ReasonLines.cause(text));
    }

    private static String reason(Subscriber subscriber, UnaryOperator<String> toLine) {
        String explanation = subscriber.explanation();
        String reason = explanation == null ? "" : toLine.apply(explanation);
        if (reason.isEmpty() && subscriber.switching() && !subscriber.canary()) return "switching";
        return ((subscriber.canary() ? "(canary) " : "") + reason).strip();
    }
}
