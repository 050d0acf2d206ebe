package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.base.text.WordWrap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The widths of a table's columns. To fit a terminal, it first omits optional columns, then narrows the widest ones, and finally
 * moves columns from the right to lines below their row.
 */
@NullMarked
final class TableLayout {
    private static final String GAP = "  ";

    /** One long name must not push the other columns far away. */
    private static final int MAX_CELLS = 48;

    /** An optional column is omitted rather than another column narrowed below this. */
    private static final int COMFORTABLE_CELLS = 28;

    /** Short ids, sizes and rates are never abbreviated. */
    private static final int MIN_CELLS = 12;

    private final List<List<String>> rows;
    private final List<Column> beside = new ArrayList<>();
    private final List<Column> below = new ArrayList<>();
    private int availableCells = Integer.MAX_VALUE;

    TableLayout(List<String> titles, List<List<String>> rows) {
        this.rows = rows;
        for (int i = 0; i < titles.size(); i++) beside.add(new Column(i, titles.get(i)));
    }

    void fit(int cells, List<String> optionalTitles, List<String> wholeTitles) {
        availableCells = cells;
        for (Column column : beside) column.isWhole = wholeTitles.contains(column.title);
        for (String title : optionalTitles) {
            if (!fitsCappedAt(COMFORTABLE_CELLS)) beside.removeIf(column -> column.title.equals(title));
        }
        while (beside.size() > 1 && !fitsCappedAt(MIN_CELLS)) below.addFirst(beside.removeLast());
        for (Column column : beside) {
            boolean staysWide = column.isWhole
                    || column.equals(beside.getLast())
                    || !column.ambiguousAt(MAX_CELLS).isEmpty();
            column.width = Math.min(column.width, staysWide ? cells : MAX_CELLS);
        }
        while (total(column -> column.width) > cells) {
            beside.stream()
                    .max(Comparator.comparingInt(column -> column.isWhole ? 0 : column.width))
                    .orElseThrow()
                    .width--;
        }
        for (Column column : beside) column.ambiguous = column.ambiguousAt(column.width);
    }

    /** The lines of one row. There is more than one if a cell wraps or stands below the row. */
    List<String> lines(List<String> row) {
        List<List<String>> cells = beside.stream()
                .map(column -> column.lines(row.get(column.index)))
                .toList();
        int height = cells.stream().mapToInt(List::size).max().orElse(1);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < height; i++) lines.add(line(cells, i));
        for (Column column : below) {
            String text = row.get(column.index);
            if (!text.isEmpty()) wrap(text, availableCells - GAP.length()).forEach(line -> lines.add(GAP + line));
        }
        return lines;
    }

    private String line(List<List<String>> cells, int lineIndex) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            String text = lineIndex < cells.get(i).size() ? cells.get(i).get(lineIndex) : "";
            line.append(text)
                    .repeat(" ", Math.max(0, beside.get(i).width - TextWidth.of(text)))
                    .append(GAP);
        }
        return line.toString().stripTrailing();
    }

    private boolean fitsCappedAt(int cap) {
        return total(column -> column.isWhole ? column.width : Math.min(column.width, cap)) <= availableCells;
    }

    private int total(ToIntFunction<Column> width) {
        return beside.stream().mapToInt(width).sum() + GAP.length() * (beside.size() - 1);
    }

    private static List<String> wrap(String text, int cells) {
        return WordWrap.lines(text, cells).stream()
                .flatMap(line -> TextWidth.split(line, cells).stream())
                .toList();
    }

    private final class Column {
        final int index;
        final String title;
        Set<String> ambiguous = Set.of();
        int width;
        boolean isWhole;

        Column(int index, String title) {
            this.index = index;
            this.title = title;
            this.width = TextWidth.of(title);
            for (List<String> row : rows) width = Math.max(width, TextWidth.of(row.get(index)));
        }

        /** The abbreviations that would stand for more than one text. */
        Set<String> ambiguousAt(int cells) {
            Set<String> seen = new HashSet<>();
            return rows.stream()
                    .map(row -> row.get(index))
                    .distinct()
                    .map(text -> TextWidth.abbreviate(text, cells))
                    .filter(abbreviation -> !seen.add(abbreviation))
                    .collect(Collectors.toSet());
        }

        /** The last column holds remarks, which wrap. Other cells are abbreviated unless two would then look alike. */
        List<String> lines(String text) {
            if (TextWidth.of(text) <= width) return List.of(text);
            String abbreviation = TextWidth.abbreviate(text, width);
            boolean isRemark = index == rows.getFirst().size() - 1;
            return ambiguous.contains(abbreviation) || isRemark ? wrap(text, width) : List.of(abbreviation);
        }
    }
}
