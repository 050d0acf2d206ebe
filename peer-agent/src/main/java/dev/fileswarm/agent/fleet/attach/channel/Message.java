package dev.fileswarm.agent.fleet.attach.channel;

import dev.fileswarm.protocol.rollout.Health;
import java.net.ProtocolException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** One line of the attach channel. Words after the known ones are ignored, so that later releases can add some. */
public sealed interface Message {
    int PROTOCOL = 1;

    /** What a consumer reports the health of. */
    enum Role {
        NONE,
        CHECK,
        SERVER
    }

    /**
     * A consumer's first message.
     *
     * @param hookTimeoutSeconds 0 without a hook, a check or a server
     * @param extraSeconds by how much a switch can outlast that timeout
     */
    record Hello(String name, long version, long hookTimeoutSeconds, Role role, long extraSeconds) implements Message {
        public Hello(String name, long version, long hookTimeoutSeconds) {
            this(name, version, hookTimeoutSeconds, Role.NONE, 0);
        }

        private String optionalWords() {
            return switch (role) {
                case NONE -> "";
                case CHECK -> " check " + extraSeconds;
                case SERVER -> " run " + extraSeconds;
            };
        }

        public static boolean isName(String text) {
            return text.matches("[A-Za-z0-9._-]{1,64}");
        }
    }

    /**
     * Tells a consumer which version to use. It supersedes earlier requests.
     *
     * @param isRetry whether an unhealthy server should be restarted
     */
    record Request(long id, long version, boolean isRevert, boolean isRetry) implements Message {
        public Request(long id, long version, boolean isRevert) {
            this(id, version, isRevert, /* isRetry= */ false);
        }
    }

    /**
     * Answers a request.
     *
     * @param problem words that follow "the hook"; null after a success
     */
    record Result(long id, @Nullable String problem) implements Message {}

    /** Sent after the hello and at each change. */
    record HealthReport(Health health) implements Message {}

    /** The consumer ends, so the agent need not wait for it to reconnect. */
    record Bye() implements Message {}

    /** Why the agent closes the connection. */
    record Refusal(String reason) implements Message {}

    default String toLine() {
        return switch (this) {
            case Hello hello ->
                "attach " + PROTOCOL + " " + hello.name() + " " + hello.version() + " " + hello.hookTimeoutSeconds()
                        + hello.optionalWords();
            case Request request ->
                (request.isRevert() ? "revert " : "switch ") + request.id() + " " + request.version()
                        + (request.isRetry() ? " retry" : "");
            case Result(long id, String problem) ->
                problem == null ? "ok " + id : "failed " + id + " " + encode(problem);
            case HealthReport(Health health) ->
                "health " + health.version() + " " + health.status()
                        + (health.reason() == null ? "" : " " + encode(health.reason()));
            case Bye _ -> "bye";
            case Refusal refusal -> "refused " + encode(refusal.reason());
        };
    }

    static Message parse(String line) throws ProtocolException {
        String[] words = line.split(" ", -1);
        return switch (words[0]) {
            case "attach" -> parseHello(words);
            case "switch", "revert" ->
                new Request(
                        number(words, 1, 0),
                        number(words, 2, 1),
                        words[0].equals("revert"),
                        words.length > 3 && words[3].equals("retry"));
            case "ok" -> new Result(number(words, 1, 0), null);
            case "failed" -> new Result(number(words, 1, 0), text(words, 2));
            case "health" -> new HealthReport(parseHealth(words));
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
        Role role = switch (words.length > 6 ? words[5] : "") {
            case "check" -> Role.CHECK;
            case "run" -> Role.SERVER;
            default -> Role.NONE;
        };
        return new Hello(
                name, number(words, 3, 1), number(words, 4, 0), role, role == Role.NONE ? 0 : number(words, 6, 0));
    }

    private static Health parseHealth(String[] words) throws ProtocolException {
        long version = number(words, 1, 1);
        return switch (text(words, 2)) {
            case "starting" -> new Health(Health.Status.STARTING, version, words.length > 3 ? text(words, 3) : null);
            case "healthy" -> Health.healthy(version);
            case "unhealthy" -> Health.unhealthy(version, text(words, 3));
            default -> throw new ProtocolException("unknown health");
        };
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
