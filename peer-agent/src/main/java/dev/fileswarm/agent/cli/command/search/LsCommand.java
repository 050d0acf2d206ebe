package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.TreeRows;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the entries of a version. */
@NullMarked
@CommandLine.Command(
        name = "ls",
        description = "List the files of an artifact without downloading them",
        footer = {
            "",
            "Folders end in / and executable files in *. To list all artifacts and offered files, use list.",
            "",
            "Examples:",
            "  fileswarm ls anna/model",
            "  fileswarm ls anna/model:v3 --include '*.json'"
        })
public final class LsCommand extends Command {
    @Parameters(
            index = "0",
            paramLabel = "REF",
            description = "An artifact: [OWNER/]NAME[:VERSION or :TAG]. With the owner, a /PATH may follow.")
    String reference = "";

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(
            names = "--give-up-after",
            paramLabel = Seconds.LABEL,
            converter = Seconds.class,
            description = "Fail if no machine with the index is online for this long.")
    @Nullable
    Long giveUpAfter;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        PathFilter filter = patterns.filter();
        PathReference source = ArtifactLookup.parseWithPath(reference);
        ArtifactLookup.Indexed found = new ArtifactLookup(invocation()).fetchIndex(source.version(), giveUpAfter);
        long files = 0;
        long sizeBytes = 0;
        try (TreeIndex index = TreeIndex.open(found.indexFile())) {
            for (TreeEntry entry : TreeProblems.viewAt(
                            index, source.path(), found.version().reference())
                    .entries()) {
                if (!filter.selects(entry)) continue;
                print(entry);
                if (entry instanceof TreeEntry.File file) {
                    files++;
                    sizeBytes += file.sizeBytes();
                }
            }
        }
        String resolved = found.version().reference();
        if (!output().isJson()) output().note(resolved + ": " + Count.of(files, "file") + ", " + Sizes.of(sizeBytes));
        output().result(Map.of(
                "reference", resolved, "tree", found.version().tree(), "files", files, "size", sizeBytes));
        return ExitStatus.OK;
    }

    private void print(TreeEntry entry) {
        switch (entry) {
            case TreeEntry.Folder folder -> TreeRows.print(output(), "folder", folder.path(), null, "/", Map.of());
            case TreeEntry.Link link ->
                TreeRows.print(
                        output(), "link", link.path(), null, " -> " + link.target(), Map.of("target", link.target()));
            case TreeEntry.File file ->
                TreeRows.print(
                        output(),
                        "file",
                        file.path(),
                        file.sizeBytes(),
                        file.isExecutable() ? "*" : "",
                        new TreeMap<>(Map.of("executable", file.isExecutable(), "content", file.content())));
        }
    }
}
