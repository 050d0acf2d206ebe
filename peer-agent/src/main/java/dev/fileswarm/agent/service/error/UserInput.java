package dev.fileswarm.agent.service.error;

import dev.fileswarm.agent.base.text.Advice;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Turns malformed text from a user into an error of a call. */
@NullMarked
public final class UserInput {
    private UserInput() {}

    /** Runs a parser, whose {@link IllegalArgumentException} supplies the message of the error. */
    public static <T> T parse(Supplier<T> parser, ErrorCode code, String advice) throws AgentException {
        return parse(parser, code, Advice.of(advice));
    }

    public static <T> T parse(Supplier<T> parser, ErrorCode code, Advice advice) throws AgentException {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw code.exception(String.valueOf(e.getMessage()), advice);
        }
    }
}
