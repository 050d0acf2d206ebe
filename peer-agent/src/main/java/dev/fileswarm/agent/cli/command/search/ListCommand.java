package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.cli.access.BackgroundAgent;
import dev.fileswarm.agent.cli.access.OfferPages;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.failure.Failures;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.people.TableFile;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.FileRow;
import dev.fileswarm.agent.service.FileTable;
import dev.fileswarm.agent.tracker.OfferFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "list",
        description = "Lists the files that peers online offer, sorted by name: file, owner, address, port, size, id.",
        footer = {
            "",
            "Addresses are shown to those who are signed in. Any command takes the id, or its first 8 digits or more.",
            "",
            "Examples:",
            "  fileswarm list",
            "  fileswarm list --all            also of peers that are offline",
            "  fileswarm list --cached         as last seen, with the tracker away",
            "  fileswarm list --json"
        })
public final class ListCommand extends Command {
    private static final String MORE = "there are more files; --limit N shows more of them";

    @Option(names = "--cached", description = "Show the table as last seen here, without asking the tracker.")
    boolean cached;

    @Option(names = "--artifacts", description = "Also list artifacts; on a terminal they are listed anyway.")
    boolean artifacts;

    @Option(names = "--all", description = "Also files of peers that are offline.")
    boolean all;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Show at most N files (default: ${DEFAULT-VALUE}).")
    int limit;

    @Override
    protected ExitStatus run() throws IOException {
        if (limit < 1) throw CommandFailure.usage("--limit " + limit + " is less than 1", "give 1 or more");
        if (cached && artifacts)
            throw CommandFailure.usage("--cached has no artifacts", "leave out one of the two options");
        return cached ? showCached() : showCurrent();
    }

    private ExitStatus showCurrent() throws IOException {
        OfferPages.Found found = OfferPages.read(member(), all ? OfferFilter.ALL : OfferFilter.ALL.onlyOnline(), limit);
        boolean hasArtifacts = ArtifactRows.show(this, artifacts, null, null, limit, _ -> true);
        if (!hasArtifacts || !found.rows().isEmpty()) show(found.rows(), "no files are offered by anybody online");
        keep(found);
        if (found.isCut()) output().note(MORE);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("count", found.rows().size());
        fields.put("cut", found.isCut());
        output().result(fields);
        return ExitStatus.OK;
    }

    /** For when the tracker is away; who was answered has what was asked for, whether or not there is room to keep it. */
    private void keep(OfferPages.Found found) {
        try {
            replaceKept(found);
        } catch (IOException e) {
            CommandFailure failure = Failures.of(e, surroundings(), invocation().options());
            output().note("the list is not kept for --cached: " + failure.getMessage());
        }
    }

    /** The beginning of the table does not replace one that has more of it. */
    private void replaceKept(OfferPages.Found found) throws IOException {
        TableFile file = new TableFile(home().tableFile());
        int known = found.isCut() ? file.read().map(seen -> seen.rows().size()).orElse(0) : 0;
        if (found.rows().size() < known) return;
        file.write(Instant.now(), invocation().tracker().url(), found.rows());
    }

    private ExitStatus showCached() throws IOException {
        TableFile.Seen seen = fromAgent()
                .or(this::fromFile)
                .orElseThrow(() -> CommandFailure.notFound(
                        "nothing-cached",
                        "no table was seen here yet",
                        "fileswarm list asks the tracker and keeps it"));
        List<FileRow> rows = seen.rows().stream().limit(limit).toList();
        boolean isCut = rows.size() < seen.rows().size();
        show(rows, "no files were offered by anybody online");
        if (isCut) output().note(MORE);
        output().note("as seen at " + Times.local(seen.seenAt()) + " at " + seen.tracker());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("count", rows.size());
        fields.put("cut", isCut);
        fields.put("seenAt", seen.seenAt());
        fields.put("tracker", seen.tracker());
        output().result(fields);
        return ExitStatus.OK;
    }

    /** A running agent's table is current up to the tracker's last word. */
    private Optional<TableFile.Seen> fromAgent() {
        try {
            Optional<AgentService> agent = BackgroundAgent.running(home());
            if (agent.isEmpty()) return Optional.empty();
            FileTable table = agent.get().people().table();
            if (table.seenAt() == null) return Optional.empty();
            String tracker = agent.get().status().tracker();
            return Optional.of(new TableFile.Seen(table.seenAt().toString(), tracker, table.rows()));
        } catch (IOException | AgentException e) {
            return Optional.empty(); // it is ending; what it knew is in the file
        }
    }

    private Optional<TableFile.Seen> fromFile() {
        try {
            return new TableFile(home().tableFile()).read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void show(List<FileRow> rows, String whenEmpty) {
        Table table = FileRows.table(output());
        FileRows.addAll(table, rows);
        table.print(whenEmpty);
    }
}
