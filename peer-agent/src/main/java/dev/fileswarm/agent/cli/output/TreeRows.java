package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.values.Sizes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Prints the entries of a tree one at a time, since there may be millions. */
@NullMarked
public final class TreeRows {
    private static final int SIZE_WIDTH = 10;

    private TreeRows() {}

    /**
     * Prints one entry: its size, its path and a suffix for people, or a JSON line.
     *
     * @param kind {@code file}, {@code folder} or {@code link}
     * @param sizeBytes null unless it is a file
     * @param details more fields for {@code --json}
     */
    public static void print(
            Output output, String kind, String path, @Nullable Long sizeBytes, String suffix, Map<String, ?> details) {
        if (output.isJson()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", path);
            fields.put("kind", kind);
            if (sizeBytes != null) fields.put("size", sizeBytes);
            fields.putAll(details);
            output.event("entry", fields);
        } else {
            String size = sizeBytes == null ? "-" : Sizes.of(sizeBytes);
            String padding = " ".repeat(Math.max(0, SIZE_WIDTH - size.length()));
            output.line(padding + size + "  " + Printable.escaped(path + suffix));
        }
    }
}
