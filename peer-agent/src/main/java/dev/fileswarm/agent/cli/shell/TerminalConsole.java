package dev.fileswarm.agent.cli.shell;

import dev.fileswarm.agent.base.text.Printable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** A person at a terminal: lines can be edited and completed, and come back from the history. */
public final class TerminalConsole implements ShellConsole {
    /** What a person has to know is said here. Held, since a logger that nobody holds forgets its level. */
    private static final Logger EDITOR_LOG = Logger.getLogger("org.jline");

    static {
        EDITOR_LOG.setLevel(Level.OFF);
    }

    private static final int HISTORY_LINES = 2_000;

    private final Terminal terminal;
    private final LineEditor reader;
    private final KeptHistory history;
    private final PrintStream out;

    private TerminalConsole(Terminal terminal, LineEditor reader, KeptHistory history) {
        this.terminal = terminal;
        this.reader = reader;
        this.history = history;
        this.out = new PrintStream(reader.output(), true, StandardCharsets.UTF_8);
    }

    /** @param historyFile for its owner alone; it is there already */
    public static TerminalConsole open(Path historyFile, ShellCompletion completion) throws IOException {
        return on(terminal(), historyFile, completion);
    }

    private static Terminal terminal() throws IOException {
        return TerminalBuilder.builder()
                .system(true)
                .dumb(true)
                .encoding(StandardCharsets.UTF_8)
                .build();
    }

    static TerminalConsole on(Terminal terminal, Path historyFile, ShellCompletion completion) {
        KeptHistory history = new KeptHistory();
        LineEditor reader = new LineEditor(terminal);
        reader.setHistory(history);
        reader.setParser(new CompletionParser());
        reader.setCompleter(new CandidateCompleter(completion));
        reader.variable(LineReader.HISTORY_SIZE, HISTORY_LINES)
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // "!" is a character like any other
                .option(LineReader.Option.HISTORY_TIMESTAMPED, false)
                .option(LineReader.Option.HISTORY_REDUCE_BLANKS, false)
                .option(LineReader.Option.BRACKETED_PASTE, true);
        history.open(reader, historyFile);
        TerminalConsole console = new TerminalConsole(terminal, reader, history);
        console.tellUnkept("history will not be saved");
        return console;
    }

    @Override
    public boolean isTerminal() {
        return true;
    }

    @Override
    public Typed readCommand(String prompt) {
        reader.setVariable(LineReader.DISABLE_HISTORY, false);
        return read(prompt);
    }

    @Override
    public Typed readAnswer(String question) {
        reader.setVariable(LineReader.DISABLE_HISTORY, true);
        reader.setVariable(LineReader.DISABLE_COMPLETION, true);
        try {
            return read(question);
        } finally {
            reader.setVariable(LineReader.DISABLE_COMPLETION, false);
        }
    }

    private Typed read(String prompt) {
        try {
            return new Typed.Line(reader.readLine(asPrompt(prompt)));
        } catch (UserInterruptException e) {
            return new Typed.Interrupted();
        } catch (EndOfFileException e) {
            return new Typed.End();
        }
    }

    /** A percent sign begins something else in JLine's prompts. */
    private static String asPrompt(String text) {
        return text.replace("%", "%%");
    }

    private void tellUnkept(String what) {
        if (history.problem().isEmpty()) return;
        terminal.writer().println("fileswarm: " + what + ": " + Printable.excerpt(history.problem()));
        terminal.flush();
    }

    @Override
    public void printAbove(String text) {
        reader.printAbove(text);
    }

    @Override
    public PrintStream out() {
        return out;
    }

    @Override
    public PrintStream err() {
        return out;
    }

    @Override
    public void showProgress(List<String> lines) {
        reader.showProgress(lines);
    }

    @Override
    public void onInterrupt(Runnable reaction) {
        terminal.handle(Terminal.Signal.INT, signal -> reaction.run());
    }

    @Override
    public void close() {
        showProgress(List.of());
        boolean wasKept = history.problem().isEmpty();
        history.save();
        if (wasKept) tellUnkept("cannot save the history");
        try {
            terminal.close();
        } catch (IOException e) {
            // the terminal is gone
        }
    }
}
