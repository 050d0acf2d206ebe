package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Rates;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.TrafficStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "limit",
        description = "Show or set the agent's bandwidth limits",
        footer = {
            "",
            "Limits last until the agent stops. To make them permanent, set limit-up and limit-down in config.toml.",
            "",
            "Examples:",
            "  fileswarm limit --up 10MB/s --down off",
            "  fileswarm limit --up 80Mbit/s",
            "  fileswarm limit    show the limits and current rates"
        })
public final class LimitCommand extends Command {
    @Option(names = "--up", paramLabel = "RATE", description = "Upload limit, such as 10MB/s, or off.")
    String up;

    @Option(names = "--down", paramLabel = "RATE", description = "Download limit, such as 80Mbit/s, or off.")
    String down;

    @Override
    protected ExitStatus run() throws IOException, AgentException {
        Long upRate = up == null ? null : (Long) Rates.parse(up, "--up");
        Long downRate = down == null ? null : (Long) Rates.parse(down, "--down");
        AgentService agent = agent().running().orElseThrow(LimitCommand::noAgent);
        TrafficStatus traffic =
                up == null && down == null ? agent.traffic() : agent.limit(new Limits(upRate, downRate));
        show("up", traffic.upLimit(), traffic.upBytesPerSecond(), traffic.upBytes());
        show("down", traffic.downLimit(), traffic.downBytesPerSecond(), traffic.downBytes());
        output().result(RecordFields.of(traffic));
        return ExitStatus.OK;
    }

    private static CommandFailure noAgent() {
        return new CommandFailure(
                ErrorCode.NO_AGENT,
                "the agent is not running",
                Advice.of("set \"limit-up\" or \"limit-down\" in config.toml; or start it: ")
                        .command("peer --limit-up RATE"));
    }

    private void show(String direction, long limit, long bytesPerSecond, long bytes) {
        output().line(String.format(
                "%-5s %s, now %s, %s total",
                direction + ":", Rates.ofLimit(limit), Count.rate(bytesPerSecond), Sizes.of(bytes)));
    }
}
