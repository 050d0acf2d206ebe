package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.failure.Failures;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.people.TableFile;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.LookupService.Offers;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.service.offer.FileTable;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "list",
        description = "List the files that online machines offer",
        footer = {
            "",
            "Addresses are shown only if you are signed in. Other commands accept the ID in place of a name.",
            "",
            "Examples:",
            "  fileswarm list",
            "  fileswarm list --all",
            "  fileswarm list --cached",
            "  fileswarm list --json"
        })
public final class ListCommand extends Command {
    private static final String MORE = "more files exist; raise --limit to see them";

    @Option(names = "--cached", description = "Show the last known list without contacting the tracker.")
    boolean cached;

    @Option(names = "--artifacts", description = "Include artifacts (the default on a terminal).")
    boolean artifacts;

    @Option(names = "--all", description = "Include the files of offline machines.")
    boolean all;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Show at most N files (default: ${DEFAULT-VALUE}).")
    int limit;

    @Override
    protected ExitStatus run() throws IOException {
        Arguments.requireLimit(limit);
        if (cached && artifacts)
            throw CommandFailure.usage("--cached cannot be combined with --artifacts", "remove one of them");
        return cached ? showCached() : showCurrent();
    }

    private ExitStatus showCurrent() throws IOException {
        Offers found = member().lookups().offers(all ? OfferFilter.ALL : OfferFilter.ALL.onlyOnline(), limit);
        boolean hasArtifacts = ArtifactRows.show(this, artifacts, null, null, limit, _ -> true);
        if (!hasArtifacts || !found.rows().isEmpty()) show(found.rows(), "no online machine offers any files");
        ArtifactRows.noteOmitted(this, artifacts, null, null, _ -> true);
        // A running agent keeps the list itself, but one that has just started has none yet.
        if (!member().lookups().ranInAgent() || !Files.exists(home().file(HomeFile.TABLE))) keep(found);
        if (found.cut()) output().note(MORE);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("count", found.rows().size());
        fields.put("cut", found.cut());
        output().result(fields);
        return ExitStatus.OK;
    }

    /** For when the tracker is away; who was answered has what was asked for, whether or not there is room to keep it. */
    private void keep(Offers found) {
        try {
            replaceKept(found);
        } catch (IOException e) {
            CommandFailure failure = Failures.of(e, surroundings(), invocation().options());
            output().note("cannot save the list for --cached: " + failure.getMessage());
        }
    }

    /** The beginning of the table does not replace one that has more of it. */
    private void replaceKept(Offers found) throws IOException {
        TableFile file = new TableFile(home().file(HomeFile.TABLE));
        int known = found.cut() ? file.read().map(seen -> seen.rows().size()).orElse(0) : 0;
        if (found.rows().size() < known) return;
        file.write(Instant.now(), invocation().tracker().url(), found.rows());
    }

    private ExitStatus showCached() throws IOException {
        TableFile.Seen seen = fromAgent()
                .or(this::fromFile)
                .orElseThrow(() -> new CommandFailure(
                        ErrorCode.NOTHING_CACHED, "there is no cached list yet", Advice.ofCommand("list")));
        List<FileRow> rows = seen.rows().stream().limit(limit).toList();
        boolean isCut = rows.size() < seen.rows().size();
        show(rows, "the cached list is empty");
        if (isCut) output().note(MORE);
        output().note("cached at " + Times.local(seen.seenAt()) + " from " + seen.tracker());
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
            Optional<AgentService> agent = agent().running();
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
            return new TableFile(home().file(HomeFile.TABLE)).read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void show(List<FileRow> rows, String whenEmpty) {
        FileRows.table(output(), rows).print(whenEmpty);
        FileRows.noteAgentless(output(), rows);
    }
}
