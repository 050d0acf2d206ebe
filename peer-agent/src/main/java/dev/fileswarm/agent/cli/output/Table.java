package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Rows in aligned columns. A terminal gets a table that fits its width, and a pipe gets every cell in full. With {@code --json},
 * each row is printed at once as a line of its own.
 */
@NullMarked
public final class Table {
    private final Output output;
    private final String rowType;
    private final List<String> titles;
    private final List<List<String>> rows = new ArrayList<>();
    private List<String> optionalTitles = List.of();
    private List<String> wholeTitles = List.of();
    private int rowCount;
    private boolean mayAbbreviate = true;

    /** Starts a table whose JSON lines have the type {@code rowType}. */
    public Table(Output output, String rowType, String... titles) {
        this.output = output;
        this.rowType = rowType;
        this.titles = List.of(titles);
    }

    /** Names the columns that a narrow terminal omits, least important first. */
    public Table optional(String... columnTitles) {
        optionalTitles = List.of(columnTitles);
        if (!titles.containsAll(optionalTitles)) {
            throw new IllegalArgumentException(optionalTitles + " are not all in " + titles);
        }
        return this;
    }

    /** Names the columns that are narrowed only if they alone exceed the terminal. */
    public Table whole(String... columnTitles) {
        wholeTitles = List.of(columnTitles);
        return this;
    }

    /** Keeps every cell whole on a terminal too, for text that people copy. */
    public Table unabbreviated() {
        mayAbbreviate = false;
        return this;
    }

    /** Adds a row: its JSON fields, and one cell for each column. */
    public void add(Map<String, ?> fields, String... cells) {
        rowCount++;
        output.event(rowType, fields);
        if (!output.isJson()) rows.add(Stream.of(cells).map(Printable::of).toList());
    }

    public int size() {
        return rowCount;
    }

    /** Prints the rows, or {@code whenEmpty} if there are none. */
    public void print(String whenEmpty) {
        if (output.isJson()) return;
        if (rows.isEmpty()) {
            output.line(whenEmpty);
            return;
        }
        TableLayout layout = new TableLayout(titles, rows);
        if (output.isForPerson() && mayAbbreviate) layout.fit(output.columns(), optionalTitles, wholeTitles);
        layout.lines(titles).forEach(line -> output.line(Style.STRONG.of(line)));
        for (List<String> row : rows) layout.lines(row).forEach(output::line);
    }
}
