package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.people.Blocked;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

@CommandLine.Command(
        name = "blocks",
        description = "List blocked machines",
        footer = {"", "Examples:", "  fileswarm blocks"})
public final class BlocksCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<Blocked> blocks = agent().start().people().blocks();
        Table table = new Table(output(), "block", "NAME", "SINCE");
        for (Blocked blocked : blocks) {
            table.add(
                    RecordFields.of(blocked),
                    blocked.name(),
                    Times.local(blocked.since().toString()));
        }
        table.print("nobody is blocked");
        output().result(Map.of("count", blocks.size()));
        return ExitStatus.OK;
    }
}
