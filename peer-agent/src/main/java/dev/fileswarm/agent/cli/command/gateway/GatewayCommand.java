package dev.fileswarm.agent.cli.command.gateway;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.access.FirstSteps;
import dev.fileswarm.agent.cli.access.GatewayOptions;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.agent.AgentCommand;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.gateway.http.GatewayFolder;
import dev.fileswarm.agent.gateway.http.GatewaySettings;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the agent with its HTTP gateway, or starts the gateway in the running agent. */
@CommandLine.Command(
        name = "gateway",
        description = "Run the agent with an HTTP gateway, for clients without Fileswarm",
        footer = {
            "",
            "Serves /files/NAME and /artifacts/OWNER/NAME/VERSION/PATH, and fetches what it lacks from the swarm. On any",
            "address other than loopback, clients need the token or a link. To have every agent of this home run the",
            "gateway, set gateway-port in config.toml. If the agent is already running, the command starts the gateway in it",
            "and exits.",
            "",
            "Examples:",
            "  fileswarm gateway",
            "  fileswarm gateway --bind 0.0.0.0 --cache-size 200GiB",
            "  fileswarm gateway --mirror 'hf://Qwen/*' --cache-size 500GiB",
            "  fileswarm gateway --trust anna",
            "  fileswarm gateway --print-token"
        })
@OptionGroup(title = "Control access", options = "--print-token --open --private --tls-cert --tls-key")
@OptionGroup(title = "Serve Hugging Face clients", options = "--mirror --trust --hub")
@OptionGroup(title = "Transfers between machines", options = "--port-range --limit-up --limit-down")
public final class GatewayCommand extends AgentCommand {
    @Mixin
    GatewayOptions options = new GatewayOptions();

    @Option(names = "--print-token", description = "Print the token and exit.")
    boolean printToken;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (printToken) {
            String token = GatewayFolder.open(home().file(HomeFile.STORE)).token();
            output().line(token);
            if (!token.startsWith(GatewayFolder.TOKEN_PREFIX)) {
                output().note("for llama.cpp, put " + GatewayFolder.TOKEN_PREFIX + " in front of this token");
            }
            output().result(Map.of("token", token));
            return ExitStatus.OK;
        }
        GatewaySettings settings = options.settings(invocation());
        if (config().name().isEmpty()) {
            throw new CommandFailure(
                    ErrorCode.NOT_SIGNED_IN,
                    "you are not registered at a tracker yet",
                    FirstSteps.howToGetName(invocation()));
        }
        Optional<AgentService> running = agent().running();
        return running.isEmpty()
                ? runAgent(null, null, Optional.of(settings), /* isForLinks= */ false)
                : startIn(running.get(), settings);
    }

    private ExitStatus startIn(AgentService agent, GatewaySettings settings) throws IOException, AgentException {
        requireNoStartOptions();
        GatewayService.Address address = agent.gateway().ensureRunning(settings.toOptions());
        reportGateway(settings, address);
        agent.gateway().checkTrust().forEach(problem -> output().warn(problem.warning()));
        output().note("it runs in the agent that was already running, and stops with it; to start it with every agent,"
                + " set gateway-port and the other options, such as gateway-trust, in config.toml");
        output().result(Map.of("name", config().name().orElseThrow()));
        return ExitStatus.OK;
    }
}
