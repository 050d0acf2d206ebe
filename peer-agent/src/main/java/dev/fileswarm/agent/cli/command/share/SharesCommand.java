package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** Lists what this peer serves. */
@NullMarked
@CommandLine.Command(
        name = "shares",
        description = "List everything that this machine serves",
        footer = {
            "",
            "Besides what you offer or push, the agent serves what you have downloaded. Use \"fileswarm withdraw\" to stop serving any of it.",
            "",
            "Examples:",
            "  fileswarm shares",
            "  fileswarm shares --json"
        })
public final class SharesCommand extends Command {
    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<ServedItem> items = ServedItem.all(invocation());
        List<Share> changed = agent().read(agent -> agent.trees().changedCopies(), _ -> List.of());
        Table table = new Table(output(), "share", "NAME", "KIND", "SIZE", "PATH").optional("SIZE");
        for (ServedItem item : items) {
            boolean isChanged = changed.stream()
                    .anyMatch(copy ->
                            copy.name().equals(item.name()) && copy.path().equals(item.path()));
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("kind", item.kind().label());
            fields.put("name", item.name());
            fields.put("content", item.content());
            fields.put("size", item.sizeBytes());
            fields.put("path", item.path());
            fields.put("changed", isChanged);
            String kind = item.kind().label();
            table.add(
                    fields,
                    item.name(),
                    isChanged ? output().wording("changed", kind) : kind,
                    Sizes.of(item.sizeBytes()),
                    item.path());
        }
        table.print("nothing is shared");
        if (!changed.isEmpty() && output().isForPerson())
            output().note("a changed copy serves only its unchanged files; push or get it again");
        boolean isServing = agent().isRunning();
        if (!isServing && !items.isEmpty()) output().note("the agent is not running, so nothing is served right now");
        output().result(Map.of("count", items.size(), "serving", isServing));
        return ExitStatus.OK;
    }
}
