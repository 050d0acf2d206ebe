package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.failure.FailuresAmongMany;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanResult;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "id",
        description = "Print the ids of local files or folders",
        footer = {
            "",
            "Nothing is sent anywhere. The first 64 digits of a file's id are its BitTorrent v2 pieces root.",
            "",
            "Examples:",
            "  fileswarm id big.iso",
            "  fileswarm id ./checkpoint",
            "  fileswarm id *.csv --json",
            "  fileswarm id film.mkv --chunks 10"
        })
public final class IdCommand extends Command {
    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Files or folders to hash.")
    List<Path> files;

    @Option(names = "--chunks", paramLabel = "N", description = "Split into exactly N chunks.")
    Integer chunks;

    @Option(names = "--chunk-size", paramLabel = "SIZE", description = "Split into chunks of this size, such as 1MiB.")
    String chunkSize;

    @Mixin
    ScanFlags scan = new ScanFlags();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        LongFunction<ChunkLayout> layoutOf = layout();
        ScanOptions options = FolderScans.options(scan.exclude, scan.links(SymbolicLinkPolicy.KEEP_OUTSIDE));
        FailuresAmongMany failures = new FailuresAmongMany(invocation());
        for (Path file : files) {
            try {
                Path local = surroundings().resolve(file);
                if (Files.isDirectory(local)) printTree(file, local, options);
                else print(file, hash(local, layoutOf));
            } catch (IOException | CommandFailure e) {
                failures.add(e);
            }
        }
        failures.endIfAny();
        output().result(Map.of("count", files.size()));
        return ExitStatus.OK;
    }

    private void print(Path file, ContentId content) {
        output().line(content + "  " + Printable.of(file.toString()));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("file", file);
        fields.put("content", content);
        fields.put("size", content.sizeBytes());
        fields.put("chunks", content.layout().chunkCount());
        output().event("id", fields);
    }

    private void printTree(Path folder, Path local, ScanOptions options) throws IOException, InterruptedException {
        if (chunks != null || chunkSize != null) {
            throw CommandFailure.usage(
                    "cannot choose the chunks of a folder: " + folder, "leave out --chunks and --chunk-size");
        }
        ScanResult tree;
        try (Checkout checkout = Ability.FILE_MODES.isAvailable()
                ? null
                : WorkingCopies.read(home().file(HomeFile.STORE))
                        .openLatest(RealPaths.of(local))
                        .orElse(null)) {
            ScanOptions own = options.withExcludes(scan.excludeIn(local, this));
            tree = LocalTrees.scan(local, checkout == null ? own : checkout.carryInto(own), output());
        }
        output().line(tree.id() + "  " + Printable.of(folder.toString()));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("folder", folder);
        fields.put("tree", tree.id());
        fields.put("files", tree.summary().fileCount());
        fields.put("size", tree.summary().totalFileBytes());
        output().event("tree", fields);
    }

    private ContentId hash(Path file, LongFunction<ChunkLayout> layoutOf) throws IOException, InterruptedException {
        try {
            return Hashing.hash(file, layoutOf, output()).content();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(file + ": " + e.getMessage(), "change --chunks or --chunk-size");
        }
    }

    private LongFunction<ChunkLayout> layout() {
        if (chunks != null && chunkSize != null) {
            throw CommandFailure.usage("--chunks cannot be combined with --chunk-size", "leave one of them out");
        }
        if (chunks != null) return size -> ChunkLayout.ofChunkCount(size, chunks);
        if (chunkSize == null) return ChunkLayout::standard;
        long chunkBytes = Sizes.parse(chunkSize, "--chunk-size");
        return size -> ChunkLayout.ofChunkSize(size, chunkBytes);
    }
}
