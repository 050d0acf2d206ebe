package dev.fileswarm.agent.fleet.serving.state;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a switch has ended.
 *
 * @param hookProblem words that follow "the hook"
 * @param isAccepted whether a hook has succeeded or the server has answered
 */
public record Verdict(
        @Nullable String hookProblem, @Nullable String serverProblem, boolean isAccepted) {
    public static final Verdict NONE = new Verdict(null, null, /* isAccepted= */ false);
    static final Verdict ACCEPTED = new Verdict(null, null, /* isAccepted= */ true);

    static Verdict hookFailed(String problem) {
        return new Verdict(problem, null, /* isAccepted= */ false);
    }

    static Verdict serverFailed(String problem) {
        return new Verdict(null, problem, /* isAccepted= */ false);
    }

    public Optional<String> problem() {
        return Optional.ofNullable(hookProblem == null ? serverProblem : "the hook " + hookProblem);
    }
}
