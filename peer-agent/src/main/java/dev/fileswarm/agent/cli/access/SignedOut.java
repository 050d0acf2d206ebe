package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;

/** Whoever has logged out stays so: only a command that is about signing in ends it. */
public final class SignedOut {
    private SignedOut() {}

    public static boolean is(Invocation invocation) throws IOException {
        return new SessionFile(invocation.home().file(HomeFile.SESSION)).isSignedOut();
    }

    /** Before anything signs in, or starts an agent that would. */
    static void refuse(Invocation invocation) throws IOException {
        if (!is(invocation)) return;
        String name = invocation.config().name().orElse("NAME");
        throw new CommandFailure(
                ErrorCode.NOT_SIGNED_IN,
                name + " is signed out",
                "commands do not sign in automatically after a logout",
                Advice.ofCommand("register " + name));
    }
}
