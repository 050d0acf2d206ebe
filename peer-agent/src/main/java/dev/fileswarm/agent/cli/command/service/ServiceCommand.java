package dev.fileswarm.agent.cli.command.service;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** {@code fileswarm service}. */
@CommandLine.Command(
        name = "service",
        description = "Run the agent as a service that starts at boot",
        footer = {
            "",
            "The service belongs to your account and runs this home's agent. With --system it is the machine's"
                    + " service, which has its own account. Uninstalling keeps the home and all files.",
            "",
            "status exits with 0 if the service is running, 1 if it is not, and 3 if it is not installed.",
            "",
            "Examples:",
            "  fileswarm service install",
            "  fileswarm service status",
            "  sudo fileswarm --system service install"
        })
public final class ServiceCommand extends Command {
    enum Action {
        INSTALL,
        UNINSTALL,
        RESTART,
        STATUS;

        /** The spelling in help, completion and errors. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "install, uninstall, restart or status (the default).")
    Action action = Action.STATUS;

    @Override
    protected ExitStatus run() throws IOException, InterruptedException {
        Installation installation = Installation.of(System.getProperties());
        Service service = invocation().options().system
                ? systemService(installation)
                : new Service(UserUnit.of(surroundings(), home(), installation), invocation());
        switch (action) {
            case INSTALL -> service.install();
            case RESTART -> service.restart();
            case UNINSTALL ->
                output().done(service.uninstall() ? "uninstalled the service" : "the service is not installed");
            case STATUS -> {}
        }
        return report(service.status());
    }

    private Service systemService(Installation installation) throws IOException, InterruptedException {
        SystemTools tools = new SystemTools(surroundings().environment());
        SystemAccount.requireUsable(tools, invocation().options());
        return SystemAccount.service(
                tools, installation, surroundings(), invocation().options());
    }

    private ExitStatus report(Service.Status status) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("unit", status.unit());
        fields.put("installed", status.installed());
        fields.put("enabled", status.enabled());
        fields.put("state", status.state());
        output().result(fields);
        if (action != Action.STATUS) {
            if (action != Action.UNINSTALL) output().done(describe(status));
            return ExitStatus.OK;
        }
        output().line(describe(status));
        if (!status.installed()) return ExitStatus.NOT_FOUND;
        return status.isRunning() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private static String describe(Service.Status status) {
        if (!status.installed()) return status.unit() + " is not installed";
        return "%s is %s and %s at boot"
                .formatted(status.unit(), status.state(), status.enabled() ? "starts" : "does not start");
    }
}
