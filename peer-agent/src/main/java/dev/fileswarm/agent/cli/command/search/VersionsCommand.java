package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.artifact.Archive;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the versions of an artifact. */
@NullMarked
@CommandLine.Command(
        name = "versions",
        description = "List the versions of an artifact and their tags, newest first",
        footer = {
            "",
            "BY is the owner or writer who pushed the version. COPIES is the number of online",
            "machines that hold all of it. The versions in each archive follow the table.",
            "",
            "Examples:",
            "  fileswarm versions anna/model",
            "  fileswarm versions model --limit 5 --json"
        })
public final class VersionsCommand extends Command {
    @Parameters(index = "0", paramLabel = "REF", description = "An artifact: [OWNER/]NAME.")
    String name = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Show at most N versions (default: ${DEFAULT-VALUE}).")
    int limit;

    private record Listing(List<ArtifactVersion> versions, List<ArtifactTag> tags) {
        List<String> tagsOf(ArtifactVersion version) {
            return tags.stream()
                    .filter(tag -> tag.version() == version.number())
                    .map(ArtifactTag::name)
                    .toList();
        }
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (limit < 1) throw CommandFailure.usage("invalid --limit " + limit, "use a number from 1");
        String reference = ArtifactLookup.parse(name).toString();
        int oneMore = Math.clamp(limit + 1L, 1, Integer.MAX_VALUE);
        Listing listing = agent().call(agent -> new Listing(
                agent.trees().versions(reference, oneMore), agent.trees().tags(reference)));
        List<ArtifactVersion> versions = listing.versions();
        List<Archive> archives = versions.isEmpty() ? List.of() : archivesOf(versions.getFirst());
        Table table = new Table(
                        output(), "version", "VERSION", "TAGS", "BY", "FILES", "SIZE", "PUSHED", "COPIES", "MESSAGE")
                .optional("FILES", "BY");
        versions.stream().limit(limit).forEach(version -> {
            List<String> tags = listing.tagsOf(version);
            Map<String, Object> details = new LinkedHashMap<>(Map.of("tags", tags, "pushedBy", version.pushedBy()));
            if (!archives.isEmpty())
                details.put(
                        "archivedOn",
                        archives.stream()
                                .filter(archive -> archive.has(version.number()))
                                .map(Archive::peer)
                                .toList());
            ArtifactRows.add(
                    table,
                    version,
                    details,
                    "v" + version.number(),
                    tags.isEmpty() ? "-" : String.join(",", tags),
                    version.pushedBy());
        });
        table.print("no versions");
        archives.forEach(archive -> noteArchived(archive, versions));
        boolean isCut = versions.size() > limit;
        if (isCut) output().note("there are older versions; --limit N shows more");
        output().result(Map.of("count", table.size(), "cut", isCut));
        return ExitStatus.OK;
    }

    private List<Archive> archivesOf(ArtifactVersion version) throws IOException {
        return member().lookups().run(lookups -> lookups.archives(version.owner(), version.name()));
    }

    /** No column, because programs read the table by position. */
    private void noteArchived(Archive archive, List<ArtifactVersion> versions) {
        StringJoiner numbers = new StringJoiner(", ").setEmptyValue("nothing");
        versions.stream()
                .limit(limit)
                .filter(version -> archive.has(version.number()))
                .forEach(version -> numbers.add("v" + version.number()));
        output().note("archived on " + archive.peer()
                + (archive.online()
                        ? ": " + numbers
                        : " (offline): " + numbers + " (its last report, which may be out of date)"));
    }
}
