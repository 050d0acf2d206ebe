package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.WordWrap;
import dev.fileswarm.agent.cli.process.Surroundings;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/** What one output stream can display. A pipe or file gets neither colour nor wrapping. */
@NullMarked
public final class Screen {
    private final boolean isTerminal;
    private final boolean hasColour;
    private final IntSupplier columns;

    private Screen(Surroundings surroundings, boolean isTerminal) {
        this.isTerminal = isTerminal;
        this.hasColour = isTerminal
                && surroundings.environment().getOrDefault("NO_COLOR", "").isEmpty()
                && !"dumb".equals(surroundings.environment().get("TERM"));
        this.columns = surroundings.columns();
    }

    public static Screen ofOut(Surroundings surroundings) {
        return new Screen(surroundings, surroundings.outIsTerminal());
    }

    public static Screen ofErr(Surroundings surroundings) {
        return new Screen(surroundings, surroundings.errIsTerminal());
    }

    public boolean isTerminal() {
        return isTerminal;
    }

    /** The current width; {@link Integer#MAX_VALUE} unless this is a terminal. */
    public int columns() {
        return isTerminal ? columns.getAsInt() : Integer.MAX_VALUE;
    }

    /** The text, sanitized, and in its style if the stream has colour. */
    public String paint(Style style, String text) {
        String sanitized = Printable.text(text);
        return hasColour ? style.apply(sanitized) : sanitized;
    }

    /** A styled label followed by sanitized text. On a terminal, the text wraps with a hanging indent. */
    String labelled(Style style, String label, String text) {
        String sanitized = Printable.text(text);
        return paint(style, label) + (isTerminal ? WordWrap.hanging(sanitized, label.length(), columns()) : sanitized);
    }
}
