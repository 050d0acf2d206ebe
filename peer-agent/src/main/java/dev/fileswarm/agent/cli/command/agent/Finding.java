package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.process.CommandFailure;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check of {@code doctor}.
 *
 * @param about home, tracker, clock, credential, ports or disk
 */
@NullMarked
record Finding(
        String about,
        boolean isFine,
        String found,

        @Nullable String why,
        Advice whatToTry) {
    static Finding fine(String about, String found) {
        return new Finding(about, true, found, null, Advice.NONE);
    }

    /** A hint that does not count as a problem, because its cause may lie with another machine. */
    static Finding caution(String about, String found, String why, Advice whatToTry) {
        return new Finding(about, true, found, why, whatToTry);
    }

    static Finding caution(String about, String found, String why, String whatToTry) {
        return caution(about, found, why, Advice.of(whatToTry));
    }

    static Finding wrong(String about, String found, @Nullable String why, @Nullable String whatToTry) {
        return wrong(about, found, why, Advice.of(whatToTry));
    }

    static Finding wrong(String about, String found, @Nullable String why, Advice whatToTry) {
        return new Finding(about, false, found, why, whatToTry);
    }

    static Finding of(String about, CommandFailure failure) {
        return wrong(about, String.valueOf(failure.getMessage()), failure.why(), failure.whatToTry());
    }
}
