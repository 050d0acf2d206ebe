package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.HomeLock;
import dev.fileswarm.agent.app.localapi.LocalApiAddress;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Detects a home whose agent runs on another host, as over NFS. No command on this host can reach or replace that agent. */
@NullMarked
public final class SharedHome {
    private SharedHome() {}

    /** Says which other host is using the home; empty if none is. */
    public static Optional<String> describe(Home home) throws IOException {
        Optional<String> host = LocalApiAddress.otherHost(home.file(HomeFile.AGENT_ADDRESS));
        if (host.isEmpty() || !HomeLock.isHeld(home.folder())) return Optional.empty();
        return Optional.of("an agent on the host " + host.get() + " is using " + home.folder());
    }

    /** Fails if another host is using the home. */
    public static void refuse(Home home) throws IOException {
        Optional<String> conflict = describe(home);
        if (conflict.isEmpty()) return;
        throw new CommandFailure(
                ErrorCode.HOME_IN_USE,
                conflict.get(),
                "two machines cannot share a home",
                "run this on that host, or give each machine its own home and join again:"
                        + " export FILESWARM_HOME=~/.fileswarm-$(hostname)");
    }
}
