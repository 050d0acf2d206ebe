package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.platform.names.PathNames;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.TypeConversionException;

/** Reads values of options in the words of people rather than of Java. */
public final class Arguments {
    private Arguments() {}

    public static Path path(String text) {
        try {
            if (!text.isEmpty()) return PathNames.current().parse(text);
        } catch (InvalidPathException e) {
            // said below
        }
        throw new TypeConversionException("invalid path \"" + text + "\"");
    }

    public static Long longNumber(String text) {
        try {
            return Long.valueOf(text.strip());
        } catch (NumberFormatException e) {
            throw new TypeConversionException("invalid number \"" + text + "\"");
        }
    }

    public static Integer number(String text) {
        try {
            return Integer.valueOf(text.strip());
        } catch (NumberFormatException e) {
            throw new TypeConversionException("invalid number \"" + text + "\"");
        }
    }

    /** Fails unless the value of {@code --limit} is positive. */
    public static void requireLimit(int limit) {
        if (limit < 1) throw CommandFailure.usage("invalid value " + limit + " for --limit", "use 1 or more");
    }
}
