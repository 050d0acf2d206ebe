package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.ChunkNumbers;
import dev.fileswarm.agent.cli.values.MissingPath;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.peer.transfer.TransportChoice;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code get} that apply to each of its downloads. */
@NullMarked
final class GetOptions {
    @Option(names = "--from", paramLabel = "NAME", description = "Download from this machine only.")
    @Nullable
    String from;

    @Option(names = "--chunks", paramLabel = "LIST", description = "Download only these chunks, such as 0,2,5-9.")
    @Nullable
    String chunks;

    @Option(names = "--force", description = "Overwrite an existing file, or your changes to an artifact's files.")
    boolean force;

    @Option(names = "--keep-both", description = "In a conflict, keep your file under another name.")
    boolean keepBoth;

    @Option(
            names = "--delete",
            description = "Also move a folder's files that the version lacks to history, except ignored ones.")
    boolean delete;

    @Option(
            names = "--allow",
            paramLabel = "history",
            description = "If the disk is short of room, let history give up files that were replaced in the past day.")
    @Nullable
    String allow;

    @Option(names = "--history", description = "Restore from history, which needs no tracker.")
    boolean history;

    @Option(
            names = "--released",
            description = "For a tag, take only a released version, even if the tag has no subscribers.")
    boolean released;

    @Option(
            names = "--give-up-after",
            paramLabel = Seconds.LABEL,
            converter = Seconds.class,
            description =
                    "Fail after this long without a source (default: keep waiting, except for a past version of a sync).")
    @Nullable
    Long giveUpAfter;

    @Option(names = "--transport", paramLabel = "auto|tcp|udp", description = "Transport for the data (default: auto).")
    @Nullable
    TransportChoice transport;

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(names = "--outside-links", description = "Allow links that point outside the artifact.")
    boolean outsideLinks;

    @Option(
            names = "--reuse",
            paramLabel = "PATH",
            description = "Copy matching data from this file or folder; repeatable.")
    List<Path> reuse = List.of();

    /** Returns the paths of {@code --reuse} as absolute ones, and fails if one does not exist. */
    List<String> reusePaths(Surroundings surroundings) {
        List<Path> paths = reuse.stream().map(surroundings::resolveForAgent).toList();
        for (Path path : paths) {
            if (!Files.exists(path))
                throw MissingPath.failure(
                        path, ErrorCode.FILE_NOT_FOUND, "file or folder", "check the path of --reuse");
        }
        return paths.stream().map(Path::toString).toList();
    }

    /** Fails on values that are wrong whatever the tracker answers. */
    void validate() throws AgentException {
        onlyPeer();
        if (giveUpAfter != null && giveUpAfter < 0) {
            throw CommandFailure.usage(
                    "invalid value " + giveUpAfter + " for --give-up-after", "give a number of seconds, such as 60");
        }
        if (allow != null && !allow.equals("history"))
            throw CommandFailure.usage(
                    "invalid value " + Printable.escaped(allow) + " for --allow", "get only knows --allow history");
        if (chunks != null) ChunkNumbers.requireWellFormed(List.of(chunks));
        patterns.filter();
    }

    @Nullable
    PeerName onlyPeer() {
        return from == null ? null : Names.parse(from);
    }

    /** Returns the request for an offered file. */
    FetchRequest request(ContentId content, FetchRequest.@Nullable Offered offer, Path path) {
        FetchTarget target = target(path);
        if (chunks == null) return new FetchRequest.File(content.toString(), target, fetchOptions(), offer);
        List<Integer> numbers = ChunkNumbers.parse(List.of(chunks), content).stream()
                .map(ChunkIndex::value)
                .toList();
        return new FetchRequest.Chunks(content.toString(), numbers, target, fetchOptions());
    }

    /** Returns the request for a version of an artifact. */
    FetchRequest request(PathReference source, ArtifactVersion version, Path path) {
        TreeRequest tree = TreeRequest.of(version, patterns.include(), patterns.exclude(), outsideLinks)
                .chosenBy(source.version(), released)
                .at(source.path());
        // The members of a sync have moved on from such a version, so none of them comes back with its files.
        boolean isOvertaken = source.version().selector() instanceof Reference.Version
                && SyncMark.in(version.attributes()) != SyncMark.NONE
                && Objects.equals(version.completeCopies(), 0);
        return new FetchRequest.Tree(
                version.body().toString(),
                tree,
                delete ? target(path).deleting() : target(path),
                isOvertaken ? fetchOptions().forLookup() : fetchOptions());
    }

    private FetchTarget target(Path path) {
        FetchTarget target =
                new FetchTarget(Objects.requireNonNull(path.getParent()), String.valueOf(path.getFileName()), force);
        return allow == null ? target : target.takingHistory();
    }

    private FetchOptions fetchOptions() {
        return FetchOptions.of(from, giveUpAfter, transport);
    }
}
