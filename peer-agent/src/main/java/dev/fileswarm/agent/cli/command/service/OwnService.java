package dev.fileswarm.agent.cli.command.service;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.service.launchd.LaunchAgent;
import dev.fileswarm.agent.cli.command.service.manager.Installation;
import dev.fileswarm.agent.cli.command.service.manager.Service;
import dev.fileswarm.agent.cli.command.service.manager.Unit;
import dev.fileswarm.agent.cli.command.service.systemd.UserUnit;
import dev.fileswarm.agent.cli.command.service.windows.LoginScript;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The service that runs a home's agent under its user's own account. */
@NullMarked
public final class OwnService {
    private OwnService() {}

    static Service of(Invocation invocation, Installation installation) throws IOException, InterruptedException {
        Unit unit = switch (Platform.current()) {
            case LINUX -> UserUnit.of(invocation.surroundings(), invocation.home(), installation);
            case POSIX -> new LaunchAgent(invocation.surroundings(), invocation.home(), installation);
            case WINDOWS -> new LoginScript(invocation, installation);
        };
        return new Service(unit, invocation);
    }

    public static boolean isInstalled(Invocation invocation) throws IOException, InterruptedException {
        try {
            return of(invocation, Installation.of(System.getProperties())).isInstalled();
        } catch (CommandFailure e) {
            return false; // there is no launcher, or no service manager
        }
    }
}
