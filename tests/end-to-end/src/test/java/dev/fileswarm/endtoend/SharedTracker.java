package dev.fileswarm.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Resolves a {@link Tracker} parameter to one tracker that all test classes share. JUnit stops it after the last test.
 *
 * <p>Classes run concurrently. A class that uses this tracker must not stop it, and must choose peer and file names that no
 * other class uses.
 */
sealed class SharedTracker implements ParameterResolver {
    /** A tracker that only the tests of one class share. They run in turn, so they may call {@link Tracker#removeMembers}. */
    static final class PerClass extends SharedTracker {
        @Override
        ExtensionContext scope(ExtensionContext context) {
            return context.getTestMethod().isPresent()
                    ? scope(context.getParent().orElseThrow())
                    : context;
        }
    }

    /** The context whose end stops the tracker. */
    ExtensionContext scope(ExtensionContext context) {
        return context.getRoot();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Tracker.class;
    }

    @Override
    public Tracker resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return scope(context)
                .getStore(Namespace.create(getClass()))
                .computeIfAbsent(Tracker.class, _ -> start(), Tracker.class);
    }

    private static Tracker start() {
        try {
            return Tracker.start(Fileswarm.inProcess(
                    Files.createTempDirectory(Path.of("target").toAbsolutePath(), "shared-tracker")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
