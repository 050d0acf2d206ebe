package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.values.Times;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats table cells. A missing value is a dash, so that no column is empty. */
final class Cells {
    private Cells() {}

    static String text(@Nullable String value) {
        return value == null || value.isEmpty() ? "-" : value;
    }

    static String list(List<String> values) {
        return text(String.join(",", values));
    }

    static String time(Instant time) {
        return Times.local(time.toString());
    }
}
