package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.FolderComparison;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.content.tree.scan.TreeScanner;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.event.HashingEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Computes the tree id of a folder, and compares a folder with a version. Nothing is published. */
@NullMarked
final class LocalTrees {
    private LocalTrees() {}

    static ScanResult scan(Path folder, ScanOptions options, Output output) throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("fileswarm-id");
        try {
            return TreeScanner.scan(folder, options, new TreeMetadata(scratch), null, progress(folder, output));
        } finally {
            output.progress("");
            Folders.deleteRecursively(scratch);
        }
    }

    /** Prints each difference, and returns how many there are. */
    static long compare(
            Path folder,
            ArtifactLookup.Indexed version,
            String path,
            PathFilter filter,
            ScanOptions options,
            Output output)
            throws AgentException, IOException, InterruptedException {
        try (TreeIndex whole = TreeIndex.open(version.indexFile())) {
            TreeIndex index = TreeProblems.viewAt(whole, path, version.version().reference());
            return FolderComparison.compare(
                    index, folder, filter.within(index), options, progress(folder, output), difference -> {
                        output.progress("");
                        output.line(Printable.escaped(difference.path()) + ": "
                                + difference.kind().description());
                        output.event(
                                "difference",
                                Map.of(
                                        "path",
                                        difference.path(),
                                        "kind",
                                        difference
                                                .kind()
                                                .name()
                                                .toLowerCase(Locale.ROOT)
                                                .replace('_', '-')));
                    });
        } finally {
            output.progress("");
        }
    }

    private static HashProgress progress(Path folder, Output output) {
        AgentListener bar = output.isJson() ? _ -> {} : new AgentReporter(output);
        return new HashingEvents(String.valueOf(folder.getFileName()), bar);
    }
}
