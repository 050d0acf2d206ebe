package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Lacking;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.shell.ShellHost.Question;
import dev.fileswarm.agent.cli.values.Ports;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "update",
        description = "Advertise a different host or port",
        footer = {
            "",
            "Use this behind a forwarded port. The tracker verifies a host by connecting to it, so the agent must be running.",
            "The change lasts until the agent signs in again. To make it permanent, set host, tcp-port or udp-port in",
            "config.toml.",
            "",
            "Examples:",
            "  fileswarm update --tcp-port 7001",
            "  fileswarm update --host gpu-1.example.org --tcp-port 7001"
        })
public final class UpdateCommand extends Command implements Lacking {
    @Option(names = "--tcp-port", paramLabel = "N", description = "TCP port, 1024 to 65535.")
    Integer tcpPort;

    @Option(names = "--udp-port", paramLabel = "N", description = "UDP port, 1024 to 65535.")
    Integer udpPort;

    @Option(names = "--host", paramLabel = "H", description = "Host name or IP address to advertise.")
    String host;

    @Override
    public Optional<Question> lacks() {
        boolean isNothingGiven = tcpPort == null && udpPort == null && host == null;
        return isNothingGiven ? Optional.of(new Question("Which TCP port?", "--tcp-port", true)) : Optional.empty();
    }

    @Override
    protected ExitStatus run() throws IOException {
        if (tcpPort == null && udpPort == null && host == null) {
            throw CommandFailure.usage("nothing to update", "use --tcp-port, --udp-port or --host");
        }
        Ports.require("--tcp-port", tcpPort);
        Ports.require("--udp-port", udpPort);
        if (host != null && host.isBlank())
            throw CommandFailure.usage("--host is empty", "specify a host name or IP address");
        PeerName self = member().requireName();
        PeerInfo now = member().write(tracker -> tracker.update(self, tcpPort, udpPort, host));
        List<String> addresses =
                now.addresses().stream().map(UpdateCommand::text).toList();
        output().done(self + " is now listed at " + String.join(", ", addresses));
        output().result(Map.of("name", self, "addresses", addresses));
        return ExitStatus.OK;
    }

    private static String text(PeerEndpoint endpoint) {
        String host = endpoint.host().contains(":") ? "[" + endpoint.host() + "]" : endpoint.host();
        return host + ":" + endpoint.tcpPort() + (endpoint.udpPort() == 0 ? "" : " (UDP " + endpoint.udpPort() + ")");
    }
}
