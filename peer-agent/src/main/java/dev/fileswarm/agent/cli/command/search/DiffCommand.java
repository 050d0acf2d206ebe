package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.LocalPath;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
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
            "Without --patch, downloads only the two indexes. OWNER/NAME:VERSION/PATH compares one path. A path in a working copy, alone, shows the last pushed change to it. To compare a local folder with a version, use verify.",
            "",
            "Examples:",
            "  fileswarm diff anna/model:v6 anna/model:v7",
            "  fileswarm diff --patch anna/paper:v3/draft.md anna/paper",
            "  fileswarm diff --patch ./draft.md",
            "  fileswarm diff model:stable model --include '*.json'"
        })
public final class DiffCommand extends Command {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "OLD",
            description = "The version to compare from: [OWNER/]NAME[:VERSION or :TAG], or a path in a working copy.")
    String oldReference = ".";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW",
            description = "The version to compare to; may be of another artifact.")
    @Nullable
    String newReference;

    @Option(names = "--patch", description = "Show the changed lines of text files, as git apply takes them.")
    boolean patch;

    @Option(names = "--history", description = "Read from this machine's history, without the tracker.")
    boolean history;

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(
            names = "--give-up-after",
            paramLabel = Seconds.LABEL,
            converter = Seconds.class,
            description = "Fail if no machine with an index is online for this long (default: "
                    + FetchOptions.LOOKUP_TIMEOUT_SECONDS + ").")
    @Nullable
    Long giveUpAfter;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        PathFilter filter = patterns.filter();
        List<PathReference> sides =
                newReference == null ? lastChange() : List.of(parse(oldReference), parse(newReference));
        PathReference from = sides.getFirst();
        PathReference to = sides.getLast();
        String typed = from.path().isEmpty() ? to.path() : from.path();
        if (!to.path().isEmpty() && !to.path().equals(typed))
            throw CommandFailure.usage("the two versions have different paths", "name the same path, or only one");
        ArtifactLookup.Indexed before = fetchIndex(from.version());
        // Opened before the second fetch, which may evict it from the agent's cache.
        try (TreeIndex oldIndex = TreeIndex.open(before.indexFile())) {
            ArtifactLookup.Indexed after = fetchIndex(to.version());
            try (TreeIndex newIndex = TreeIndex.open(after.indexFile())) {
                String path = typed.isEmpty()
                        ? ""
                        : oldIndex.findTyped(typed)
                                .or(() -> newIndex.findTyped(typed))
                                .orElseThrow(() -> new CommandFailure(
                                        ErrorCode.FILE_NOT_FOUND,
                                        "neither version has " + TreePaths.quote(typed),
                                        Advice.of("see what they have: ")
                                                .command("ls " + after.version().reference())))
                                .path();
                Iterator<TreeDiff.Change> changes = StreamSupport.stream(
                                TreeDiff.between(oldIndex, newIndex).spliterator(), false)
                        .filter(change ->
                                TreePaths.isWithin(change.entry().path(), path) && filter.selects(change.entry()))
                        .iterator();
                PatchGaps gaps = new PatchGaps(newIndex);
                Map<TreeDiff.Kind, Long> counts = printChanges(changes, before.version(), after.version(), gaps);
                ExitStatus status = reportGaps(gaps, after.version());
                summarize(before.version(), after.version(), counts, gaps);
                return status;
            }
        }
    }

    private PathReference parse(String operand) throws AgentException, IOException, InterruptedException {
        return LocalPath.ofOperand(invocation(), operand)
                .map(LocalPath::inOwnVersion)
                .orElseGet(() -> ArtifactLookup.parseWithPath(operand));
    }

    /** The last two states that history has of the only operand. */
    private List<PathReference> lastChange() throws AgentException, IOException, InterruptedException {
        PathReference source = LocalPath.ofOperand(invocation(), oldReference)
                .map(LocalPath::inTag)
                .or(() -> PathReference.tryParse(oldReference)
                        .or(() -> ArtifactLookup.tryParse(oldReference).map(PathReference::ofRoot))
                        .filter(_ -> !oldReference.contains(":")))
                .orElseThrow(() -> CommandFailure.usage(
                        "diff needs two versions, or a path in a working copy", Advice.ofCommand("diff OLD NEW")));
        List<PathReference> states =
                agent().call(agent -> agent.history().revisions(source.version(), source.path())).stream()
                        .flatMap(revision -> Stream.ofNullable(revision.version()))
                        .map(version -> new PathReference(version.reference(), source.path()))
                        .distinct()
                        .limit(2)
                        .toList();
        if (states.size() < 2)
            throw new CommandFailure(
                    ErrorCode.NOT_IN_HISTORY,
                    "this machine's history has no earlier state of " + Printable.escaped(oldReference),
                    Advice.of("to see the edits that are not pushed yet: ").command("status"));
        history = true;
        return states.reversed();
    }

    private ArtifactLookup.Indexed fetchIndex(Reference version)
            throws AgentException, IOException, InterruptedException {
        ArtifactLookup lookup = new ArtifactLookup(invocation());
        return history
                ? lookup.fetchIndex(agent -> agent.history().resolve(version), giveUpAfter)
                : lookup.fetchIndex(version, giveUpAfter);
    }

    /** Returns how many changes of each kind were printed. */
    private Map<TreeDiff.Kind, Long> printChanges(
            Iterator<TreeDiff.Change> changes, ArtifactVersion before, ArtifactVersion after, PatchGaps gaps)
            throws AgentException, IOException, InterruptedException {
        Map<TreeDiff.Kind, Long> counts = new EnumMap<>(TreeDiff.Kind.class);
        for (TreeDiff.Kind kind : TreeDiff.Kind.values()) counts.put(kind, 0L);
        if (!patch) {
            changes.forEachRemaining(change -> {
                counts.merge(change.kind(), 1L, Long::sum);
                if (output().isJson()) output().event("change", fields(change));
                else output().line(line(change));
            });
        }
        if (!changes.hasNext()) return counts;
        // A call that is repeated with another agent continues at the change that was being printed.
        Deque<TreeDiff.Change> unpatched = new ArrayDeque<>(List.of(changes.next()));
        return agent().call(agent -> {
            PatchPrinter printer = new PatchPrinter(
                    invocation(),
                    agent,
                    FetchOptions.of(null, giveUpAfter, null).forLookup(),
                    history);
            for (; !unpatched.isEmpty(); unpatched.removeFirst()) {
                TreeDiff.Change change = unpatched.getFirst();
                printer.print(change, fields(change), before, after)
                        .ifPresent(reason -> gaps.add(reason, change.entry().path()));
                gaps.addEmptyFoldersOf(change);
                counts.merge(change.kind(), 1L, Long::sum);
                if (changes.hasNext()) unpatched.add(changes.next());
            }
            return counts;
        });
    }

    /** An incomplete patch is a failure. With {@code --json}, the result still follows, since it counts the gaps. */
    private ExitStatus reportGaps(PatchGaps gaps, ArtifactVersion after) {
        if (gaps.count() == 0) return ExitStatus.OK;
        String problem = "the patch leaves out " + gaps.describe();
        if (gaps.has(PatchGaps.Reason.MISSING))
            throw new CommandFailure(
                    ErrorCode.NOT_IN_HISTORY,
                    problem,
                    "this machine's history lacks the missing files, for want of space or because of their age",
                    "make the patch on another machine that had both versions, or leave them out with --exclude");
        CommandFailure failure = new CommandFailure(
                ErrorCode.INCOMPLETE_PATCH,
                problem,
                Advice.of("leave those paths out with --exclude, or fetch the whole version: ")
                        .command("get " + ShellWord.of(after.reference())));
        if (!output().isJson()) throw failure;
        output().warn(failure.inOneLine());
        return failure.status();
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

    private void summarize(
            ArtifactVersion before, ArtifactVersion after, Map<TreeDiff.Kind, Long> counts, PatchGaps gaps) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("from", before.reference());
        fields.put("to", after.reference());
        counts.forEach((kind, count) -> fields.put(word(kind), count));
        if (patch) fields.put("omitted", gaps.count());
        output().result(fields);
        if (output().isJson()) return;
        output().note(counts.entrySet().stream()
                .map(count -> count.getValue() + " " + word(count.getKey()))
                .collect(Collectors.joining(", ", before.reference() + " to " + after.reference() + ": ", "")));
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
