package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.OwnName;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import org.jspecify.annotations.NullMarked;

/** Advises a home that has no tracker or no name yet. */
@NullMarked
public final class FirstSteps {
    public static final Advice JOIN_OR_START = Advice.of("join a tracker with its link: ")
            .command("join 'LINK'")
            .and("; or start one in another terminal: ")
            .command("tracker")
            .and("; and join that: ")
            .command("join " + TrackerAddress.DEFAULT.url());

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
