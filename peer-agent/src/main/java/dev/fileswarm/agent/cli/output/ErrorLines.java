package dev.fileswarm.agent.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The text form of an error: one line each for what happened, why, and what to try. */
@NullMarked
public final class ErrorLines {
    private static final String WHAT = "fileswarm: ";
    private static final String WHY = "  why: ";
    private static final String TRY = "  try: ";

    private ErrorLines() {}

    public static void print(
            PrintStream err, Screen screen, String what, @Nullable String why, @Nullable String whatToTry) {
        err.println(screen.labelled(Style.ERROR, WHAT, what));
        if (why != null) err.println(screen.labelled(Style.FAINT, WHY, why));
        if (whatToTry != null) err.println(screen.labelled(Style.COMMAND, TRY, whatToTry));
    }

    /** An error as it was printed, which is without its code. */
    public record Printed(
            String what, @Nullable String why, @Nullable String whatToTry) {}

    /** The last error in a log. An error without a reason or advice is skipped, because it looks like a note. */
    public static Optional<Printed> lastIn(List<String> lines) {
        for (int i = lines.size() - 2; i >= 0; i--) {
            if (!lines.get(i).startsWith(WHAT)) continue;
            String why = after(WHY, lines, i + 1);
            String whatToTry = after(TRY, lines, why == null ? i + 1 : i + 2);
            if (why == null && whatToTry == null) continue;
            String what = lines.get(i).substring(WHAT.length());
            return Optional.of(new Printed(what, why, whatToTry));
        }
        return Optional.empty();
    }

    private static @Nullable String after(String prefix, List<String> lines, int index) {
        boolean isThere = index < lines.size() && lines.get(index).startsWith(prefix);
        return isThere ? lines.get(index).substring(prefix.length()) : null;
    }
}
