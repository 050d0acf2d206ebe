package dev.fileswarm.agent.cli.command.service;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.command.service.manager.Installation;
import dev.fileswarm.agent.cli.command.service.manager.Service;
import dev.fileswarm.agent.cli.command.service.manager.SystemTools;
import dev.fileswarm.agent.cli.command.service.systemd.SystemAccount;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** {@code fileswarm service}. */
@CommandLine.Command(
        name = "service",
        description = "Run the agent as a service that starts at boot",
        footer = {
            "",
            "The service belongs to your account and runs this home's agent. With --system it is the machine's"
                    + " service, which has its own account. On macOS and Windows it starts at login, and there is no system service.",
            "",
            "Examples:",
            "  fileswarm service install",
            "  fileswarm service status",
            "  fileswarm service restart",
            "  fileswarm service uninstall",
            "  sudo fileswarm --system service install"
        })
public final class ServiceCommand extends CommandGroup {
    @Override
    public List<Command> actions() {
        return List.of(new Install(), new Uninstall(), new Restart(), new Status());
    }

    @Override
    protected Optional<String> defaultAction() {
        return Optional.of("status");
    }

    @CommandLine.Command(name = "install", description = "Install and start the service")
    static final class Install extends Action {
        @Override
        protected ExitStatus run() throws IOException, InterruptedException {
            Service service = service();
            service.install();
            output().done(service.describe(report(service)));
            return ExitStatus.OK;
        }
    }

    @CommandLine.Command(name = "uninstall", description = "Remove the service, and keep the home and all files")
    static final class Uninstall extends Action {
        @Override
        protected ExitStatus run() throws IOException, InterruptedException {
            Service service = service();
            output().done(service.uninstall() ? "uninstalled the service" : "the service is not installed");
            report(service);
            return ExitStatus.OK;
        }
    }

    @CommandLine.Command(name = "restart", description = "Restart the service")
    static final class Restart extends Action {
        @Override
        protected ExitStatus run() throws IOException, InterruptedException {
            Service service = service();
            service.restart();
            output().done(service.describe(report(service)));
            return ExitStatus.OK;
        }
    }

    @CommandLine.Command(
            name = "status",
            description = "Show whether the service is running (the default)",
            footer = {"", "Exits with 0 if the service is running, 1 if it is not, and 3 if it is not installed."})
    static final class Status extends Action {
        @Override
        protected ExitStatus run() throws IOException, InterruptedException {
            Service service = service();
            Service.Status status = report(service);
            output().line(service.describe(status));
            if (!status.installed()) return ExitStatus.NOT_FOUND;
            return status.isRunning() ? ExitStatus.OK : ExitStatus.FAILED;
        }
    }

    abstract static class Action extends Command {
        Service service() throws IOException, InterruptedException {
            Installation installation = Installation.of(System.getProperties());
            if (!invocation().options().system) return OwnService.of(invocation(), installation);
            SystemTools tools = new SystemTools(surroundings().environment());
            SystemAccount.requireUsable(tools, invocation().options());
            return SystemAccount.service(
                    tools, installation, surroundings(), invocation().options());
        }

        Service.Status report(Service service) throws IOException, InterruptedException {
            Service.Status status = service.status();
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("unit", status.unit());
            fields.put("installed", status.installed());
            fields.put("enabled", status.enabled());
            fields.put("state", status.state());
            output().result(fields);
            return status;
        }
    }
}
