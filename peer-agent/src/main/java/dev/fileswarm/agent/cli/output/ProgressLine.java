package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.TextWidth;
import java.io.PrintStream;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The line, or block of lines, of a terminal that progress is redrawn on. Not thread-safe.
 *
 * <p>When a window shrinks, most terminals reflow a long line onto several rows. The cursor therefore rests at the start of the
 * line, from where all of those rows can be erased.
 */
@NullMarked
final class ProgressLine {
    private static final String ERASE_LINE = "\u001b[K";
    private static final String ERASE_BELOW = "\u001b[J";

    private final PrintStream terminal;
    private final IntSupplier columns;
    private int drawnCells;
    private boolean isBlock;

    ProgressLine(PrintStream terminal, IntSupplier columns) {
        this.terminal = terminal;
        this.columns = columns;
    }

    /** Draws the text that {@code layout} returns for the available cells, truncated if necessary. */
    void draw(IntFunction<String> layout) {
        int cells = columns.getAsInt() - 1; // some terminals wrap on writing to the last column
        String text = TextWidth.truncate(Printable.of(layout.apply(cells)), cells);
        terminal.print("\r" + (isBlock || drawnCells > cells ? ERASE_BELOW : "") + text + ERASE_LINE + "\r");
        terminal.flush();
        drawnCells = TextWidth.of(text);
        isBlock = false;
    }

    /** Draws lines that are sanitized and fit the terminal, and returns the cursor to the first. */
    void drawBlock(List<String> lines) {
        String up = lines.size() > 1 ? "\u001b[" + (lines.size() - 1) + "A" : "";
        terminal.print("\r" + String.join(ERASE_LINE + "\r\n", lines) + ERASE_BELOW + up + "\r");
        terminal.flush();
        isBlock = true;
    }

    /** Erases the line, including anything that the terminal has echoed on it. */
    void erase() {
        boolean isReflowed = drawnCells > 0 && drawnCells >= columns.getAsInt();
        terminal.print("\r" + (isBlock || isReflowed ? ERASE_BELOW : ERASE_LINE));
        terminal.flush();
        drawnCells = 0;
        isBlock = false;
    }

    void eraseIfDrawn() {
        if (isBlock || drawnCells > 0) erase();
    }
}
