package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.OwnName;
import dev.fileswarm.agent.service.error.ErrorCode;
import org.jspecify.annotations.NullMarked;

/** Advises a home that has no tracker or no name yet. */
@NullMarked
public final class FirstSteps {
    public static final Advice JOIN_OR_START = Advice.of("join a tracker with its link: ")
            .command("join 'LINK'")
            .and("; or start one, which prints that link: ")
            .command("tracker");

    private FirstSteps() {}

    static CommandFailure noName(Invocation invocation) {
        return new CommandFailure(
                ErrorCode.NOT_SIGNED_IN, "you are not registered at a tracker yet", howToGetName(invocation));
    }

    /** Registering needs a tracker, so that comes first. */
    public static Advice howToGetName(Invocation invocation) {
        if (!invocation.trackers().isNamed()) return JOIN_OR_START;
        return register(invocation)
                .and("; if you have a join link, first run: ")
                .command("join 'LINK'");
    }

    public static Advice register(Invocation invocation) {
        String name = OwnName.suggested(invocation.surroundings().environment());
        return Advice.ofCommand("register " + name).and(" (or any other name)");
    }
}
