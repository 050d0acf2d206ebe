package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.cli.values.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * A label, a bar, a percentage and details, laid out for any width.
 *
 * @param details most important first; those that do not fit are left out
 */
@NullMarked
record ProgressBar(String label, long doneBytes, long totalBytes, List<String> details) {
    private static final int MIN_BAR_CELLS = 8;
    private static final int MAX_BAR_CELLS = 24;
    private static final int COLUMNS_PER_BAR_CELL = 6;
    private static final int MIN_TRUNCATED_CELLS = 12;
    private static final String GAP = "  ";

    /** Such as {@code 1.0 MiB of 4.0 MiB}. */
    static String amount(long doneBytes, long totalBytes) {
        return Sizes.of(doneBytes) + " of " + Sizes.of(totalBytes);
    }

    /** The figures without the bar, for a log. */
    String text() {
        return (label.isEmpty() ? "" : label + ", ") + (int) (share() * 100) + "%, " + String.join(", ", details);
    }

    private double share() {
        return totalBytes == 0 ? 1 : Math.clamp((double) doneBytes / totalBytes, 0, 1);
    }

    String layout(int cells) {
        double share = share();
        // The bar's size depends on the window alone, so it does not jump as the details change.
        int barCells = Math.clamp(cells / COLUMNS_PER_BAR_CELL, MIN_BAR_CELLS, MAX_BAR_CELLS);
        int filled = (int) (share * barCells);
        String bar = String.format(
                Locale.ROOT, "[%s%s] %3d%%", "=".repeat(filled), " ".repeat(barCells - filled), (int) (share * 100));
        String head = label.isEmpty() ? bar : TextWidth.abbreviate(Printable.of(label), cells / 2) + " " + bar;

        List<String> parts = new ArrayList<>(List.of(head));
        int free = cells - TextWidth.of(head) - GAP.length();
        for (String detail : details) {
            boolean isTruncatable = parts.size() == 1 && free >= MIN_TRUNCATED_CELLS;
            if (TextWidth.of(detail) > free && !isTruncatable) break;
            parts.add(TextWidth.truncate(detail, free));
            free -= TextWidth.of(detail) + GAP.length();
        }
        return String.join(GAP, parts);
    }
}
