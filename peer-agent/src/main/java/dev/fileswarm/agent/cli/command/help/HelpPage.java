package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.base.text.WordWrap;
import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.cli.output.Style;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/** Lays out help text for a screen: headings, paragraphs and two-column lists. */
@NullMarked
final class HelpPage {
    private static final String INDENT = "  ";
    private static final String GAP = "  ";
    private static final int PIPE_COLUMNS = 80;
    private static final int MAX_COLUMNS = 100;

    private final Screen screen;
    private final int columns;
    private final StringBuilder text = new StringBuilder();

    HelpPage(Screen screen) {
        this.screen = screen;
        this.columns = screen.isTerminal() ? Math.min(screen.columns(), MAX_COLUMNS) : PIPE_COLUMNS;
    }

    /** Joins the lines of a picocli annotation, which are format strings. */
    static String plain(String... formats) {
        return Ansi.OFF.string(String.join(" ", formats)).replace("%%", "%");
    }

    void blank() {
        text.append('\n');
    }

    void heading(String title) {
        blank();
        text.append(screen.paint(Style.STRONG, title + ":")).append('\n');
    }

    /** A heading with its content on the same line. */
    void field(String title, String content) {
        String label = title + ": ";
        text.append(screen.paint(Style.STRONG, label))
                .append(WordWrap.hanging(content, label.length(), columns))
                .append('\n');
    }

    void paragraph(String prose) {
        text.append(WordWrap.hanging(prose, 0, columns)).append('\n');
    }

    /** A line that must not be rewrapped, such as an example. */
    void verbatim(String line) {
        text.append(line).append('\n');
    }

    void list(SequencedMap<String, String> descriptions) {
        list(
                descriptions,
                descriptions.keySet().stream()
                        .mapToInt(String::length)
                        .filter(this::leavesRoom)
                        .max()
                        .orElse(0));
    }

    /** Command lines, which may take two thirds of the width before their descriptions go below them. */
    void examples(SequencedMap<String, String> descriptions) {
        int longest =
                descriptions.keySet().stream().mapToInt(String::length).max().orElse(0);
        list(descriptions, longest <= columns * 2 / 3 ? longest : 0);
    }

    /** A term that is longer than {@code termCells} gets a line of its own. */
    void list(SequencedMap<String, String> descriptions, int termCells) {
        int indent = INDENT.length() + termCells + GAP.length();
        descriptions.forEach((term, description) -> {
            text.append(INDENT).append(screen.paint(Style.COMMAND, term));
            if (term.length() > termCells) text.append('\n').repeat(" ", indent);
            else text.repeat(" ", termCells - term.length()).append(GAP);
            text.append(WordWrap.hanging(description, indent, columns)).append('\n');
        });
    }

    void options(List<OptionSpec> options) {
        SequencedMap<String, String> descriptions = new LinkedHashMap<>();
        for (OptionSpec option : options) {
            String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
            descriptions.put(String.join(", ", option.names()) + value, plain(option.description()));
        }
        list(descriptions);
    }

    private boolean leavesRoom(int termCells) {
        return termCells <= columns / 3;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
