package dev.fileswarm.agent.cli.output;

import org.jspecify.annotations.NullMarked;

/** The role of a piece of text, which a terminal shows as a colour or weight. */
@NullMarked
public enum Style {
    PLAIN(""),
    /** A heading, or the name that a line is about. */
    STRONG("1"),
    /** A detail. */
    FAINT("2"),
    /** A command that the user can paste. */
    COMMAND("36"),
    /** For a QR code, which must look the same in every colour scheme. */
    WHITE_ON_BLACK("97;40"),

    SUCCESS("32"),
    WARNING("33"),
    ERROR("1;31");

    private final String parameters;

    Style(String parameters) {
        this.parameters = parameters;
    }

    /** A piece of a line for {@link Output#line(Span...)}. */
    public Span of(String text) {
        return new Span(this, text);
    }

    String apply(String sanitized) {
        return this == PLAIN || sanitized.isEmpty()
                ? sanitized
                : "\u001b[" + parameters + "m" + sanitized + "\u001b[0m";
    }

    /** Text with its style. The text is sanitized when it is printed. */
    public record Span(Style style, String text) {}
}
