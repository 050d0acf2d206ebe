package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.LocalPath;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.history.HeldVersion;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the versions of an artifact. */
@NullMarked
@CommandLine.Command(
        name = "versions",
        description = "List the versions of an artifact, or the history of a file or folder",
        footer = {
            "",
            "BY is the owner or writer who pushed the version. COPIES is the number of online",
            "machines that hold all of it. The versions in each archive follow the table.",
            "",
            "With a path, it lists the versions that changed it, and the edits that --force discarded, from this machine's history and, in a synced folder, from the other members'. It follows moves. The path may have been deleted.",
            "",
            "Examples:",
            "  fileswarm versions anna/model",
            "  fileswarm versions anna/paper/draft.md",
            "  fileswarm versions ./draft.md",
            "  fileswarm versions model --limit 5 --json"
        })
public final class VersionsCommand extends Command {
    private static final int MAX_NOTED = 20;

    @Parameters(
            index = "0",
            paramLabel = "REF",
            description = "[OWNER/]NAME, OWNER/NAME/PATH, or a path in a working copy.")
    String name = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Show at most N versions (default: ${DEFAULT-VALUE}).")
    int limit;

    @Option(names = "--history", description = "List what this machine's history has, without the tracker.")
    boolean history;

    private record Listing(List<ArtifactVersion> versions, List<ArtifactTag> tags, List<HeldVersion> held) {
        HeldVersion heldOf(ArtifactVersion version) {
            return held.stream()
                    .filter(one -> one.version().number() == version.number()
                            && one.version().tree().equals(version.tree()))
                    .findFirst()
                    .orElse(new HeldVersion(version, /* restorable= */ false, /* inFolderOnly= */ false));
        }

        String gapOf(ArtifactVersion version) {
            if (heldOf(version).inFolderOnly())
                return "not served, but this machine can restore while its folder keeps their files: ";
            return heldOf(version).restorable()
                    ? "not served, but this machine can restore: "
                    : "not available from any online machine: ";
        }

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
        Optional<PathReference> local = LocalPath.ofOperand(invocation(), name).map(LocalPath::inTag);
        PathReference source = local.orElseGet(() -> ArtifactLookup.parseWithPath(name));
        if (history
                || !source.path().isEmpty()
                || (local.isEmpty() && PathReference.tryParse(name).isPresent())) {
            RevisionRows.print(
                    output(),
                    source.path(),
                    agent().call(agent -> agent.history().revisions(source.version(), source.path())),
                    limit);
            return ExitStatus.OK;
        }
        Listing listing = agent().call(agent -> list(agent, source.version()));
        List<ArtifactVersion> versions = listing.versions();
        List<Archive> archives = versions.isEmpty() ? List.of() : archivesOf(versions.getFirst());
        Table table = new Table(
                        output(), "version", "VERSION", "TAGS", "BY", "FILES", "SIZE", "PUSHED", "COPIES", "MESSAGE")
                .optional("FILES", "BY");
        versions.stream().limit(limit).forEach(version -> {
            List<String> tags = listing.tagsOf(version);
            Map<String, Object> details = new LinkedHashMap<>(Map.of("tags", tags, "pushedBy", version.pushedBy()));
            if (hasNoCopy(version)) {
                details.put("restorable", listing.heldOf(version).restorable());
                details.put("inFolderOnly", listing.heldOf(version).inFolderOnly());
            }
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
        noteGaps(listing);
        boolean isCut = versions.size() > limit;
        if (isCut) output().note("there are older versions; --limit N shows more");
        output().result(Map.of("count", table.size(), "cut", isCut));
        return ExitStatus.OK;
    }

    private Listing list(AgentService agent, Reference artifact)
            throws AgentException, IOException, InterruptedException {
        try {
            List<ArtifactVersion> versions =
                    agent.trees().versions(artifact, Math.clamp(limit + 1L, 1, Integer.MAX_VALUE));
            boolean hasGaps = versions.stream().anyMatch(VersionsCommand::hasNoCopy);
            return new Listing(
                    versions,
                    agent.trees().tags(artifact),
                    hasGaps
                            ? agent.history()
                                    .versions(versions.getFirst().artifact().latest())
                            : List.of());
        } catch (AgentException e) {
            throw ArtifactLookup.withHistoryAdvice(e, agent, artifact);
        }
    }

    private static boolean hasNoCopy(ArtifactVersion version) {
        return Objects.equals(version.completeCopies(), 0);
    }

    private void noteGaps(Listing listing) {
        listing.versions().stream()
                .limit(limit)
                .filter(VersionsCommand::hasNoCopy)
                .collect(Collectors.groupingBy(
                        listing::gapOf,
                        TreeMap::new,
                        Collectors.mapping(version -> "v" + version.number(), Collectors.toList())))
                .forEach((gap, numbers) ->
                        output().note(gap + Count.listed(numbers.stream(), numbers.size(), MAX_NOTED)));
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
