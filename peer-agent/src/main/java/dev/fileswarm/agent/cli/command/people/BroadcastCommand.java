package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.TextArguments;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.people.BroadcastReport;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "broadcast",
        description = "Send a message to everyone online",
        footer = {
            "",
            "Machines that have blocked you do not receive it. A warning gives their number.",
            "",
            "Examples:",
            "  fileswarm broadcast lunch is ready"
        })
public final class BroadcastCommand extends Command implements TextArguments.TakesText {
    @Parameters(arity = "1..*", paramLabel = "TEXT", description = "The message, or - to read it from stdin.")
    List<String> text;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        String said = TextArguments.read(text, invocation());
        BroadcastReport report = agent().start().people().broadcast(said);
        output().done("sent to " + Count.of(report.recipients(), "peer"));
        if (report.withheld() > 0) {
            output().warn("not delivered to " + Count.of(report.withheld(), "machine") + " that blocked you");
        }
        output().result(RecordFields.of(report));
        return ExitStatus.OK;
    }
}
