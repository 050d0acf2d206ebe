package dev.fileswarm.agent.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.command.download.FetchLines;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.PeerShare;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Progress, tables and notes on terminals of any width. */
class TerminalLayoutTest {
    private static final long GIB = 1L << 30;
    private static final List<PeerShare> ANNA = List.of(new PeerShare("anna", 1, 1));

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final GlobalOptions options = new GlobalOptions();
    private final Map<String, String> environment = new HashMap<>();
    private boolean isTerminal = true;
    private int columns = 80;
    private long nowSeconds;

    @Test
    void progress_fits_every_width() {
        AgentReporter reporter = reporter();
        for (columns = 40; columns <= 160; columns++) {
            reporter.on(
                    new AgentEvent.Progress("transferring", columns * GIB, 999 * GIB, 112_000_000, 7_200L, ANNA, null)
                            .withFiles(12_345, 100_000));
            assertThat(bar()).contains("%", "112.0 MB/s");
            reporter.on(new AgentEvent.Hashing("写真😀".repeat(40) + ".jpg", 1, 2));
            assertThat(bar()).contains(".jpg", "50%");
        }
    }

    @Test
    void a_shrinking_window_erases_the_rows_that_the_bar_reflowed_onto() {
        Output output = output();
        output.progress("x".repeat(70));
        assertThat(drain()).doesNotContain("\u001b[J").endsWith("\r");

        columns = 40;
        output.progress("x".repeat(70));

        assertThat(drain()).startsWith("\r\u001b[J" + "x".repeat(38) + "…");
    }

    @Test
    void a_stalled_download_keeps_its_bar_and_names_the_peer() {
        columns = 40;
        AgentReporter reporter = reporter();
        AgentEvent.Progress half = new AgentEvent.Progress("transferring", GIB, 2 * GIB, 1_000, 9L, ANNA, null);
        reporter.on(half);
        assertThat(bar()).doesNotContain("waiting");

        nowSeconds += 6;
        reporter.on(half);

        assertThat(bar()).contains("50%", "waiting for anna").doesNotContain("left");
    }

    @Test
    void a_long_wait_is_one_warning_even_when_quiet() {
        options.quiet = true;
        AgentReporter reporter = reporter();
        AgentEvent waiting = new AgentEvent.Progress("waiting-for-sources", 0, 1, 0, null, List.of(), "no source");
        for (; nowSeconds < 30; nowSeconds++) reporter.on(waiting);
        assertThat(drain()).isEmpty();

        for (; nowSeconds < 100; nowSeconds++) reporter.on(waiting);

        assertThat(drain()).containsOnlyOnce("warning").contains("no data for 30 s: no source");
    }

    @Test
    void tables_fit_every_width_and_keep_names_distinct() {
        environment.put("NO_COLOR", "1");
        for (columns = 40; columns <= 160; columns++) {
            Table table = new Table(output(), "row", "FILE", "OWNER", "ADDRESS", "SIZE", "NOTE").optional("ADDRESS");
            table.add(Map.of(), "写真".repeat(30) + ".jpg", "o".repeat(32), "fd00:1:2:3:4:5:6:7", "976.6 KiB", "");
            table.add(
                    Map.of(),
                    "a".repeat(50) + "Q" + "a".repeat(50),
                    "bob",
                    "-",
                    "1 B",
                    "disk full; " + "why ".repeat(30));
            table.add(Map.of(), "a".repeat(50) + "X" + "a".repeat(50), "bob", "-", "1 B", "");
            table.print("");

            String shown = drain();
            assertThat(shown.lines()).as(shown).allMatch(line -> TextWidth.of(line) <= columns);
            assertThat(shown).contains(".jpg", "976.6 KiB", "disk full", "Q", "X");
        }
    }

    @Test
    void a_pipe_gets_whole_cells_without_colour_or_wrapping() {
        isTerminal = false;
        columns = 40;
        String name = "n".repeat(60);
        Table table = new Table(output(), "row", "FILE", "PORT").optional("PORT");
        table.add(Map.of(), name, "7");
        table.print("");
        output().done("word ".repeat(30));

        assertThat(drain().lines()).containsExactly("FILE" + " ".repeat(58) + "PORT", name + "  7", "word ".repeat(30));
    }

    @Test
    void styles_wrap_sanitized_text_unless_colour_is_off() {
        output().line(Style.SUCCESS.of("ok\u001b[2J"), Style.PLAIN.of("!"));
        environment.put("NO_COLOR", "1");
        output().line(Style.SUCCESS.of("ok"));

        assertThat(drain().lines()).containsExactly("\u001b[32mok[2J\u001b[0m!", "ok");
    }

    @Test
    void prose_wraps_but_a_command_stays_on_one_line() {
        columns = 40;
        output().paragraph(
                        "try: ",
                        "join the tracker again with its link: fileswarm join 'a; b' --name somebody-else; then retry");

        assertThat(drain().lines())
                .containsExactly(
                        "try: join the tracker again with its",
                        "     link:",
                        "     fileswarm join 'a; b' --name somebody-else;",
                        "     then retry");
    }

    @Test
    void wrapped_advice_has_one_command_per_line() {
        columns = 50;
        output().paragraph("try: ", "this: fileswarm list; or that: fileswarm search WORD");

        assertThat(drain().lines())
                .containsExactly("try: this: fileswarm list;", "     or that: fileswarm search WORD");
    }

    @Test
    void widths_count_cells_and_cuts_keep_marks_with_their_letters() {
        assertThat(List.of("写", "e\u0301", "⌚", "🫠")).map(TextWidth::of).containsExactly(2, 1, 2, 2);
        assertThat(TextWidth.abbreviate("e\u0301".repeat(9), 3)).isEqualTo("e\u0301…e\u0301");
    }

    /** The bar that was drawn last, which must leave the last column free. */
    private String bar() {
        String bar = drain().replaceAll("\u001b\\[[JK]", "").strip();
        assertThat(TextWidth.of(bar)).as(bar).isLessThan(columns);
        return bar;
    }

    private String drain() {
        String text = written.toString(StandardCharsets.UTF_8);
        written.reset();
        return text;
    }

    private AgentReporter reporter() {
        return new AgentReporter(output(), () -> TimeUnit.SECONDS.toNanos(nowSeconds));
    }

    @Test
    void a_short_result_has_the_bytes_on_the_wire() {
        FetchReport report = new FetchReport("id", "a", true, 1, 1, 900, 900, 0, 1, null, List.of(), null, 0, 90, null);
        columns = 80;

        isTerminal = true;
        FetchLines.printSummary(output(), "a", report);
        assertThat(written.toString(StandardCharsets.UTF_8)).contains("900 B (90 B on the wire) in 1.0 s");
    }

    private Output output() {
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        InputStream in = InputStream.nullInputStream();
        Path folder = Path.of("");
        return Output.of(
                new Surroundings(
                        stream,
                        stream,
                        in,
                        Answers.from(in, stream, isTerminal),
                        environment,
                        folder,
                        folder,
                        isTerminal,
                        isTerminal,
                        () -> columns,
                        CommandLineRunner.PROGRAM),
                options);
    }
}
