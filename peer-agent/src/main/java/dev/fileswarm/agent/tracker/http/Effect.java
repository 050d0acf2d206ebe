package dev.fileswarm.agent.tracker.http;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import org.jspecify.annotations.NullMarked;

/**
 * What a request changes for a user. If its answer is lost and no repeat succeeds, the error says that the outcome is unknown.
 * Requests that the agent reconciles by itself, such as offers and reports, have none.
 *
 * @param outcome completes "it is unknown whether"
 * @param check how the user finds out
 * @param isRepeatable whether the request may arrive twice
 */
@NullMarked
public record Effect(String outcome, Advice check, boolean isRepeatable) {
    public static Effect of(String outcome, Advice check) {
        return new Effect(outcome, check, /* isRepeatable= */ true);
    }

    /** An effect that the command shows. */
    public static Effect shownBy(String outcome, String command) {
        return of(outcome, Advice.of("check before you try again: ").command(command));
    }

    public static Effect shownBy(String outcome, String command, String operand) {
        return shownBy(outcome, command + " " + ShellWord.of(operand));
    }

    /** An effect that needs no check, because the user can repeat the command. */
    public static Effect safeToRepeat(String outcome) {
        return of(outcome, Advice.toRepeat("run the command again, which is safe"));
    }

    /** For a request that the tracker cannot tell from its repeat. */
    public Effect atMostOnce() {
        return new Effect(outcome, check, /* isRepeatable= */ false);
    }

    /** Adds to an error's message that the outcome is unknown. */
    public String unknownAfter(String message) {
        return message.replaceFirst("\\.$", "") + "; it is unknown whether " + outcome;
    }
}
