package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.ProcessOutput;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.event.StepMeter;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Where a command prints. Answers go to stdout, everything else to stderr. With {@code --json}, stdout holds JSON lines and
 * nothing else, and with {@code --quiet} notes are left out. Thread-safe: each call prints whole lines.
 */
public final class Output {
    private final PrintStream out;
    private final PrintStream err;
    private final boolean json;
    private final boolean quiet;
    private final boolean isForPerson;
    private final AdviceRenderer renderer;
    private final Screen outScreen;
    private final Screen errScreen;
    private final ProgressLine progressLine;
    private final ProgressLog progressLog;
    private final StepMeter meter;
    private volatile boolean progress;

    private Output(Surroundings surroundings, GlobalOptions options, LongSupplier nanos) {
        boolean isChatty = !options.json && !options.quiet;
        this.out = surroundings.out();
        this.err = surroundings.err();
        this.json = options.json;
        this.quiet = options.quiet;
        this.isForPerson = surroundings.outIsTerminal() && isChatty;
        this.progress = surroundings.errIsTerminal() && isChatty;
        this.renderer = new AdviceRenderer(surroundings, options);
        this.outScreen = Screen.ofOut(surroundings);
        this.errScreen = Screen.ofErr(surroundings);
        this.progressLine = new ProgressLine(err, errScreen::columns);
        this.progressLog = new ProgressLog(nanos);
        this.meter = new StepMeter(nanos);
    }

    public static Output of(Surroundings surroundings, GlobalOptions options) {
        return of(surroundings, options, System::nanoTime);
    }

    public static Output of(Surroundings surroundings, GlobalOptions options, LongSupplier nanos) {
        return new Output(surroundings, options, nanos);
    }

    public boolean isJson() {
        return json;
    }

    /** Whether the answer may be made nice for the eyes; a program gets all of it, as with {@code --quiet}. */
    public boolean isForPerson() {
        return isForPerson;
    }

    /** The width of the terminal on stdout; {@link Integer#MAX_VALUE} for a pipe. */
    public int columns() {
        return outScreen.columns();
    }

    /** A line of the answer, for people. */
    public void line(String text) {
        line(Style.PLAIN.of(text));
    }

    /** A line of the answer in styles, which show only on a terminal and never with {@code --quiet}. */
    public synchronized void line(Style.Span... spans) {
        if (json) return;
        StringBuilder line = new StringBuilder();
        for (Style.Span span : spans) line.append(outScreen.paint(quiet ? Style.PLAIN : span.style(), span.text()));
        progressLine.eraseIfDrawn();
        out.println(line);
    }

    /** A line of the answer that is prose. On a terminal, it wraps below the end of the label. */
    public synchronized void paragraph(String label, String text) {
        if (json) return;
        progressLine.eraseIfDrawn();
        out.println(outScreen.labelled(Style.PLAIN, label, text));
    }

    public void paragraph(String label, Advice advice) {
        paragraph(label, renderer.render(advice));
    }

    /** Confirms that something was done: a sentence for people, left out with {@code --quiet}. */
    public void done(String sentence) {
        if (!quiet) paragraph("", sentence);
    }

    public void done(Advice advice) {
        done(renderer.render(advice));
    }

    /** The advice as it would be printed. */
    public String render(Advice advice) {
        return renderer.render(advice);
    }

    /** Something worth knowing that is no part of the answer. */
    public synchronized void note(String sentence) {
        if (!quiet) printNote("note", Style.FAINT, "fileswarm: ", sentence);
    }

    public void note(Advice advice) {
        note(renderer.render(advice));
    }

    /** Good news that is shown only once, so with {@code --quiet} too. */
    public synchronized void news(String sentence) {
        printNote("note", Style.FAINT, "fileswarm: ", sentence);
    }

    /** Something that a person should look into; shown with {@code --quiet} too. */
    public synchronized void warn(String sentence) {
        printNote("warning", Style.WARNING, "fileswarm: warning: ", sentence);
    }

    public void warn(Advice advice) {
        warn(renderer.render(advice));
    }

    /** A question as it is to be put on stderr: whoever reads JSON there gets no other line. */
    public String question(String text) {
        return json ? JsonLine.of("question", Map.of("message", text.strip())) + System.lineSeparator() : text;
    }

    /** A JSON line; nothing for people. */
    public synchronized void event(String type, Map<String, ?> fields) {
        if (json) out.println(JsonLine.of(type, fields));
    }

    /** The last JSON line; nothing for people. */
    public void result(Map<String, ?> fields) {
        event("result", fields);
    }

    /** Draws over the current line of the terminal, or logs the text without one. An empty text ends the task. */
    public synchronized void progress(String text) {
        if (text.isEmpty()) {
            progressLog.endTask();
            if (progress) progressLine.erase();
        } else if (progress) {
            progressLine.draw(_ -> text);
        } else {
            logProgress(text);
        }
    }

    /** Erases the progress and draws no more, because other text appears on the terminal from now on. */
    public synchronized void stopDrawing() {
        progressLine.eraseIfDrawn();
        progress = false;
    }

    /** Prints the text as a note if the task has gone long without one. */
    public synchronized void logProgress(String text) {
        if (!json && progressLog.tick()) note(Printable.of(text));
    }

    /** Draws the lines that {@code layout} returns for the available cells, which no line may exceed. */
    public synchronized void progress(IntFunction<List<Style.Span>> layout) {
        if (!progress) return;
        progressLine.drawBlock(layout.apply(errScreen.columns() - 1).stream()
                .map(line -> errScreen.paint(line.style(), line.text()))
                .toList());
    }

    /** Draws a progress bar with the rate and the time left, which it measures from call to call. */
    public void progress(String label, long doneBytes, long totalBytes) {
        progress(ProgressText.bar(label, meter.update(label, doneBytes, totalBytes)));
    }

    /** Draws the progress of a step whose rate has been measured elsewhere. */
    public void progress(String subject, StepProgress step) {
        String label = step.name() + " " + subject;
        if (step.bytesTotal() > 0) progress(ProgressText.bar(label, step));
        else progress(label);
    }

    synchronized void progress(ProgressBar bar) {
        if (progress) progressLine.draw(bar::layout);
        else logProgress(bar.text());
    }

    /** Ends the command where its answer did not get out, before something is done that relies on it. */
    public void requireWritten() {
        if (out.checkError()) throw ProcessOutput.notWritten(out);
    }

    private void printNote(String type, Style style, String prefix, String sentence) {
        if (progress) progressLine.erase();
        if (json) err.println(JsonLine.of(type, Map.of("message", sentence)));
        else err.println(errScreen.labelled(style, prefix, sentence));
    }
}
