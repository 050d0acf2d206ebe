package dev.fileswarm.agent.fleet.attach.channel;

import java.net.ProtocolException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** One line of the attach channel. Words after the known ones are ignored, so that later releases can add some. */
public sealed interface Message {
    int PROTOCOL = 1;

    /**
     * A consumer's first message.
     *
     * @param hookTimeoutSeconds 0 without a hook
     */
    record Hello(String name, long version, long hookTimeoutSeconds) implements Message {
        public static boolean isName(String text) {
            return text.matches("[A-Za-z0-9._-]{1,64}");
        }
    }

    /** Tells a consumer which version to use. It supersedes earlier requests. */
    record Request(long id, long version, boolean isRevert) implements Message {}

    /**
     * Answers a request.
     *
     * @param problem words that follow "the hook"; null after a success
     */
    record Result(long id, @Nullable String problem) implements Message {}

    /** The consumer ends, so the agent need not wait for it to reconnect. */
    record Bye() implements Message {}

    /** Why the agent closes the connection. */
    record Refusal(String reason) implements Message {}

    default String toLine() {
        return switch (this) {
            case Hello hello ->
                "attach " + PROTOCOL + " " + hello.name() + " " + hello.version() + " " + hello.hookTimeoutSeconds();
            case Request request ->
                (request.isRevert() ? "revert " : "switch ") + request.id() + " " + request.version();
            case Result(long id, String problem) ->
                problem == null ? "ok " + id : "failed " + id + " " + encode(problem);
            case Bye _ -> "bye";
            case Refusal refusal -> "refused " + encode(refusal.reason());
        };
    }

    static Message parse(String line) throws ProtocolException {
        String[] words = line.split(" ", -1);
        return switch (words[0]) {
            case "attach" -> parseHello(words);
            case "switch", "revert" -> new Request(number(words, 1, 0), number(words, 2, 1), words[0].equals("revert"));
            case "ok" -> new Result(number(words, 1, 0), null);
            case "failed" -> new Result(number(words, 1, 0), text(words, 2));
            case "bye" -> new Bye();
            case "refused" -> new Refusal(text(words, 1));
            default -> throw new ProtocolException("unknown message");
        };
    }

    private static Hello parseHello(String[] words) throws ProtocolException {
        if (number(words, 1, 0) != PROTOCOL)
            throw new ProtocolException("the agent supports only protocol " + PROTOCOL);
        String name = text(words, 2);
        if (!Hello.isName(name)) throw new ProtocolException("invalid name");
        return new Hello(name, number(words, 3, 1), number(words, 4, 0));
    }

    private static long number(String[] words, int index, long min) throws ProtocolException {
        String word = text(words, index);
        if (!word.matches("[0-9]{1,15}") || Long.parseLong(word) < min) throw new ProtocolException("invalid number");
        return Long.parseLong(word);
    }

    private static String text(String[] words, int index) throws ProtocolException {
        if (index >= words.length) throw new ProtocolException("incomplete message");
        try {
            return URLDecoder.decode(words[index], StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("invalid escape");
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
