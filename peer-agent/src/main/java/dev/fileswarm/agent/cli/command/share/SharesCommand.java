package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.WatchReport;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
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
        FolderTable folders =
                output().isForPerson() || output().isJson() ? FolderTable.survey(invocation()) : FolderTable.EMPTY;
        boolean showsFolders = output().isForPerson() && !folders.isEmpty();
        Table table = new Table(output(), "share", "NAME", "KIND", "SIZE", "PATH").optional("SIZE");
        for (ServedItem item : items) {
            if (showsFolders && folders.covers(item)) continue;
            boolean isChanged = changed.stream()
                    .anyMatch(copy ->
                            copy.name().equals(item.name()) && copy.path().equals(item.path()));
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("kind", item.kind().label());
            fields.put("name", item.name());
            fields.put("content", item.content());
            fields.put("size", item.sizeBytes());
            fields.put("path", item.path());
            fields.put("changed", isChanged);
            fields.putAll(folders.fieldsOf(item));
            table.add(fields, item.name(), item.kind().label(), Sizes.of(item.sizeBytes()), item.path());
        }
        if (table.size() > 0 || !showsFolders) table.print("nothing is shared");
        if (showsFolders) {
            if (table.size() > 0) output().line("");
            folders.print(output(), items, impairedAmong(changed));
        }
        if (output().isForPerson()) noteMissingFolders();
        boolean isServing = agent().isRunning();
        if (!isServing && !items.isEmpty()) output().note("the agent is not running, so nothing is served right now");
        Map<String, Object> result = new TreeMap<>(Map.of("count", items.size(), "serving", isServing));
        result.putAll(WatchReport.of(invocation()).print(output()));
        result.putAll(GuestLinkRows.read(invocation()).print(agent()));
        output().result(result);
        return ExitStatus.OK;
    }

    private void noteMissingFolders() throws IOException {
        for (ServedCopy copy : StoredTrees.list(home().file(HomeFile.STORE))) {
            if (copy.origin() != ServedCopy.Origin.PUSHED || Files.exists(Path.of(copy.path()))) continue;
            output().note(Advice.of(copy.path() + " is missing, so v" + copy.version()
                            + " is not served from here; if you have moved it: ")
                    .command("push NEW-PATH " + ShellWord.of(copy.artifact())));
        }
    }

    private List<Share> impairedAmong(List<Share> changed) throws IOException, AgentException, InterruptedException {
        if (changed.isEmpty()) return changed;
        return agent().read(agent -> agent.trees().impairedCopies(), _ -> List.of());
    }
}
