package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Explains why a path from the command line does not exist. */
@NullMarked
public final class MissingPath {
    /** The JVM decodes arguments before the program sees them, and puts this character in place of invalid bytes. */
    private static final char REPLACEMENT = '\uFFFD';

    private MissingPath() {}

    /**
     * Returns the error for a missing path. If the path was not valid UTF-8, the error names that cause instead.
     *
     * @param kind what was expected, such as "file"
     */
    public static CommandFailure failure(Path path, ErrorCode code, String kind, String advice) {
        return failure(path, code, kind, Advice.of(advice));
    }

    public static CommandFailure failure(Path path, ErrorCode code, String kind, Advice advice) {
        return undecodable(path, code)
                .orElseGet(() -> new CommandFailure(
                        code, "no such " + kind + ": " + Printable.escaped(path.toString()), advice));
    }

    /** Returns an error if a part of the path was not valid UTF-8, so that the path is not the one that the user gave. */
    public static Optional<CommandFailure> undecodable(Path path, ErrorCode code) {
        for (Path part : path) {
            if (!isUndecodable(part.toString())) continue;
            return Optional.of(new CommandFailure(
                    code,
                    "cannot open " + path,
                    "the name \"" + part + "\" is not valid UTF-8",
                    "rename it, for example with: convmv -f latin1 -t utf8 --notest NAME"));
        }
        return Optional.empty();
    }

    /** Whether an argument had bytes that are not valid UTF-8. */
    public static boolean isUndecodable(String argument) {
        return argument.indexOf(REPLACEMENT) >= 0;
    }
}
