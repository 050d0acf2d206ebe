package dev.fileswarm.agent.cli.output;

import org.jspecify.annotations.NullMarked;

/** Forwards to {@link dev.fileswarm.agent.text.Printable} until all callers import that class. */
@NullMarked
public final class Printable {
    private Printable() {}

    public static String of(String text) {
        return dev.fileswarm.agent.text.Printable.of(text);
    }

    public static String text(String text) {
        return dev.fileswarm.agent.text.Printable.text(text);
    }

    public static String escaped(String name) {
        return dev.fileswarm.agent.text.Printable.escaped(name);
    }
}
