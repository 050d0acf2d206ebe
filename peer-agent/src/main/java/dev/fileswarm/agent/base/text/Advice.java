package dev.fileswarm.agent.base.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Text that tells a person what to do, with the commands that it names. Anything added as a string stays text, even if it looks
 * like a command. Immutable.
 *
 * <pre>{@code Advice.of("wait for it, or stop it: ").command("stop")}</pre>
 *
 * <p>There is no {@code toString}, so that the linter refuses a concatenation, which would lose the commands.
 */
public final class Advice {
    /** There is nothing to try. */
    public static final Advice NONE = of("");

    /** What the advice proposes. */
    public enum Kind {
        GENERAL,
        /** To repeat the failed command, which is of no use to a reader who has run none. */
        REPEAT,
        /** A name to use in place of a mistyped one. */
        CORRECTION
    }

    /** Who is to run a command. */
    public enum Audience {
        /** The reader, with the current home and tracker. */
        READER,
        /** Another person, machine or home. */
        OTHERS
    }

    /**
     * A command within a text. As JSON, it crosses the local API and is stored beside that text.
     *
     * @param start the index of the word {@code fileswarm}
     * @param name the subcommand, such as {@code stop}
     * @param identity the value of {@code --as}; null for the reader's current identity
     */
    public record Command(
            int start,
            Audience audience,
            String name,
            @Nullable String identity) {
        public Command {
            Objects.requireNonNull(audience);
            Objects.requireNonNull(name);
        }

        /** The text before the name. */
        public String prefix() {
            return identity == null ? "fileswarm " : "fileswarm --as " + identity + " ";
        }

        private Command movedBy(int characters) {
            return new Command(start + characters, audience, name, identity);
        }
    }

    private final Kind kind;
    private final String text;
    private final List<Command> commands;

    /** Restores advice that was sent or stored. */
    public Advice(Kind kind, String text, List<Command> commands) {
        this.kind = kind;
        this.text = text;
        this.commands = List.copyOf(commands);
    }

    /** Advice without a command. Null is the same as no text. */
    public static Advice of(@Nullable String text) {
        return new Advice(Kind.GENERAL, text == null ? "" : text, List.of());
    }

    /** Advice that starts with a command; see {@link #command}. */
    public static Advice ofCommand(String arguments) {
        return NONE.command(arguments);
    }

    /** Advice of the kind {@link Kind#REPEAT}. */
    public static Advice toRepeat(String text) {
        return new Advice(Kind.REPEAT, text, List.of());
    }

    /** Advice of the kind {@link Kind#CORRECTION}. */
    public static Advice didYouMean(String name) {
        return new Advice(Kind.CORRECTION, "did you mean " + name + "?", List.of());
    }

    /** Appends a command for the reader. The arguments follow {@code fileswarm}, and are quoted for a shell already. */
    public Advice command(String arguments) {
        return append(Audience.READER, null, arguments);
    }

    /** Appends a command for another identity in the reader's home. */
    public Advice commandAs(String identity, String arguments) {
        return append(Audience.READER, identity, arguments);
    }

    /** Appends a command for {@link Audience#OTHERS}. */
    public Advice commandForOthers(String arguments) {
        return append(Audience.OTHERS, null, arguments);
    }

    private Advice append(Audience audience, @Nullable String identity, String arguments) {
        Command command = new Command(0, audience, arguments.split(" ", 2)[0], identity);
        return and(new Advice(kind, command.prefix() + arguments, List.of(command)));
    }

    public Advice and(String more) {
        return and(of(more));
    }

    /** Appends other advice. The result has the first kind that is not {@link Kind#GENERAL}. */
    public Advice and(Advice more) {
        Stream<Command> moved = more.commands.stream().map(command -> command.movedBy(text.length()));
        return new Advice(
                kind == Kind.GENERAL ? more.kind : kind,
                text + more.text,
                Stream.concat(commands.stream(), moved).toList());
    }

    /** Inserts text after the name of each command of this name that the reader is to run. */
    public Advice withOptions(String name, String options) {
        if (options.isEmpty()) return this;
        StringBuilder result = new StringBuilder(text);
        List<Command> moved = new ArrayList<>();
        for (Command original : commands) {
            Command command = original.movedBy(result.length() - text.length());
            moved.add(command);
            String head = command.prefix() + name;
            if (command.audience() == Audience.READER
                    && command.name().equals(name)
                    && text.startsWith(head, original.start())) result.insert(command.start() + head.length(), options);
        }
        return new Advice(kind, result.toString(), moved);
    }

    public Kind kind() {
        return kind;
    }

    public List<Command> commands() {
        return commands;
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** The text with plain commands, for logs, pages, reports and stored state. */
    public String text() {
        return text;
    }

    /** The text with another {@linkplain Command#prefix prefix} for each command. */
    public String text(Function<Command, String> prefixes) {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (Command command : commands) {
            // Stored text may have been edited.
            if (command.start() < copied || !text.startsWith(command.prefix(), command.start())) continue;
            result.append(text, copied, command.start()).append(prefixes.apply(command));
            copied = command.start() + command.prefix().length();
        }
        return result.append(text, copied, text.length()).toString();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Advice advice
                && kind == advice.kind
                && text.equals(advice.text)
                && commands.equals(advice.commands);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind, text, commands);
    }
}
