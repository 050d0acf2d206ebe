package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.cli.process.CommandFailure;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ITypeConverter;

/** Reads an option that is in seconds. Like the other timeouts, it also takes a duration, which is rounded up. */
@NullMarked
public final class Seconds implements ITypeConverter<Long> {
    public static final String LABEL = "SECONDS";

    @Override
    public Long convert(String text) {
        try {
            return Math.ceilDiv(Times.parse(LABEL, text).toMillis(), 1_000);
        } catch (CommandFailure notADuration) {
            return Arguments.longNumber(text); // the command judges a negative or very large number
        }
    }
}
