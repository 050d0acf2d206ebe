package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.tracker.MemberClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(name = "log", description = "Show the audit log")
final class LogAction extends AdminAction {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only the entries about this machine.")
    @Nullable
    String name;

    @Option(names = "--action", paramLabel = "KIND", description = "Only this kind, such as join, ban or push.")
    @Nullable
    String loggedAction;

    @Option(names = "--limit", paramLabel = "N", description = "Show the newest N entries (default: 100).")
    int limit = 100;

    @Override
    void runAs(Operator operator) throws IOException {
        Arguments.requireLimit(limit);
        Map<String, Object> query = new HashMap<>();
        if (name != null) query.put("name", Names.parse(name));
        if (loggedAction != null) query.put("action", loggedAction);
        Table table = new Table(output(), "audit", "TIME", "ACTION", "SUBJECT", "BY", "FROM", "DETAIL")
                .optional("DETAIL", "FROM");
        for (MemberClient.AuditEntry entry : operator.client().log(query, limit).reversed()) {
            table.add(
                    RecordFields.of(entry),
                    Cells.time(entry.time()),
                    entry.action(),
                    entry.subject(),
                    entry.actor(),
                    Cells.text(entry.address()),
                    Cells.text(entry.detail()));
        }
        table.print("no entries");
        if (table.size() == limit) output().note("there may be older entries; raise --limit to see them");
        output().result(Map.of("count", table.size()));
    }
}
