package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the paths that differ between two versions. */
@NullMarked
@CommandLine.Command(
        name = "diff",
        description = "List the files that were added, changed or removed between two versions",
        footer = {
            "",
            "Downloads only the two indexes. To compare a local folder with a version, use verify.",
            "",
            "Examples:",
            "  fileswarm diff anna/model:v6 anna/model:v7",
            "  fileswarm diff model:stable model --include '*.json'"
        })
public final class DiffCommand extends Command {
    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description = "The version to compare from: [OWNER/]NAME[:VERSION or :TAG].")
    String oldReference = "";

    @Parameters(index = "1", paramLabel = "NEW", description = "The version to compare to; may be of another artifact.")
    String newReference = "";

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(
            names = "--give-up-after",
            paramLabel = Seconds.LABEL,
            converter = Seconds.class,
            description = "Fail if no machine with an index is online for this long.")
    @Nullable
    Long giveUpAfter;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        PathFilter filter = patterns.filter();
        Reference from = ArtifactLookup.parse(oldReference);
        Reference to = ArtifactLookup.parse(newReference);
        ArtifactLookup lookup = new ArtifactLookup(invocation());
        ArtifactLookup.Indexed before = lookup.fetchIndex(from, giveUpAfter);
        // Opened before the second fetch, which may evict it from the agent's cache.
        try (TreeIndex oldIndex = TreeIndex.open(before.indexFile())) {
            ArtifactLookup.Indexed after = lookup.fetchIndex(to, giveUpAfter);
            try (TreeIndex newIndex = TreeIndex.open(after.indexFile())) {
                summarize(before.version(), after.version(), printChanges(oldIndex, newIndex, filter));
            }
        }
        return ExitStatus.OK;
    }

    /** Returns how many changes of each kind were printed. */
    private Map<TreeDiff.Kind, Long> printChanges(TreeIndex before, TreeIndex after, PathFilter filter) {
        Map<TreeDiff.Kind, Long> counts = new EnumMap<>(TreeDiff.Kind.class);
        for (TreeDiff.Kind kind : TreeDiff.Kind.values()) counts.put(kind, 0L);
        for (TreeDiff.Change change : TreeDiff.between(before, after)) {
            if (!filter.selects(change.entry())) continue;
            counts.merge(change.kind(), 1L, Long::sum);
            if (output().isJson()) output().event("change", fields(change));
            else output().line(line(change));
        }
        return counts;
    }

    private static String line(TreeDiff.Change change) {
        TreeEntry entry = change.entry();
        String path = Printable.escaped(entry.path()) + (entry instanceof TreeEntry.Folder ? "/" : "");
        return String.format(Locale.ROOT, "%-7s  %s", word(change.kind()), path);
    }

    private static Map<String, Object> fields(TreeDiff.Change change) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("change", word(change.kind()));
        fields.put("path", change.entry().path());
        fields.putAll(fields(change.entry()));
        if (change.previous() != null) fields.put("previous", fields(change.previous()));
        return fields;
    }

    private static Map<String, Object> fields(TreeEntry entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        switch (entry) {
            case TreeEntry.Folder _ -> fields.put("kind", "folder");
            case TreeEntry.Link link -> {
                fields.put("kind", "link");
                fields.put("target", link.target());
            }
            case TreeEntry.File file -> {
                fields.put("kind", "file");
                fields.put("size", file.sizeBytes());
                fields.put("content", file.content().toString());
                fields.put("executable", file.isExecutable());
            }
        }
        return fields;
    }

    private void summarize(ArtifactVersion before, ArtifactVersion after, Map<TreeDiff.Kind, Long> counts) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("from", before.reference());
        fields.put("to", after.reference());
        counts.forEach((kind, count) -> fields.put(word(kind), count));
        output().result(fields);
        if (output().isJson()) return;
        output().note(counts.entrySet().stream()
                .map(count -> count.getValue() + " " + word(count.getKey()))
                .collect(Collectors.joining(", ", before.reference() + " to " + after.reference() + ": ", "")));
    }

    private static String word(TreeDiff.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
