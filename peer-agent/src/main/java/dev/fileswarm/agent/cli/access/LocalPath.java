package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.KeptFolders;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A path in a working copy of this machine. It need not exist.
 *
 * @param relative to the copy; empty for the copy itself
 */
@NullMarked
public record LocalPath(FolderStatus copy, String relative) {
    /** Finds the innermost working copy at or above a path. */
    public static Optional<LocalPath> find(TreesService trees, Path absolute) throws AgentException, IOException {
        Path path = real(absolute.normalize());
        for (Path above = path; above != null; above = above.getParent()) {
            List<FolderStatus> copies = trees.foldersAt(above.toString());
            if (!copies.isEmpty())
                return Optional.of(
                        new LocalPath(copies.getFirst(), PathNames.current().treePath(above, path)));
        }
        return Optional.empty();
    }

    /** Reads an operand as such a path, unless it names an artifact or a path in one. */
    public static Optional<LocalPath> ofOperand(Invocation invocation, String text)
            throws AgentException, IOException, InterruptedException {
        if (text.isEmpty()
                || text.contains("\0")
                || !Files.isDirectory(invocation.home().file(HomeFile.STORE))) return Optional.empty();
        Path path;
        try {
            path = invocation.surroundings().resolve(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
        Optional<Reference> reference =
                PathReference.tryParse(text).map(PathReference::version).or(() -> ArtifactLookup.tryParse(text));
        if (reference.isPresent() && text.contains(":")) return Optional.empty();
        return invocation.agent().call(agent -> {
            Optional<LocalPath> local = find(agent.trees(), path);
            return local.isEmpty() || reference.isEmpty() || !exists(agent, reference.get()) ? local : Optional.empty();
        });
    }

    /** The same for a path that is missing in a synced folder. For any other operand, it asks neither the agent nor the tracker. */
    public static Optional<LocalPath> ofAbsentInSync(Invocation invocation, String text)
            throws AgentException, IOException, InterruptedException {
        Path path;
        try {
            path = real(invocation.surroundings().resolve(Path.of(text)).normalize());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
        boolean isInSync = KeptFolders.syncedPaths(invocation.home().file(HomeFile.STORE)).stream()
                .anyMatch(path::startsWith);
        return isInSync && Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
                ? ofOperand(invocation, text)
                : Optional.empty();
    }

    /** Where the path lies on this machine. */
    public Path place() {
        return relative.isEmpty() ? Path.of(copy.path()) : PathNames.current().locate(Path.of(copy.path()), relative);
    }

    /** History is asked first, since it answers without the tracker. */
    private static boolean exists(AgentService agent, Reference artifact) throws IOException, InterruptedException {
        try {
            if (!agent.history().versions(artifact).isEmpty()) return true;
        } catch (AgentException e) {
            // the tracker may know it
        }
        try {
            return !agent.trees().versions(artifact, 1).isEmpty();
        } catch (AgentException e) {
            return e.kind() != AgentException.Kind.NOT_FOUND && !e.is(ErrorCode.TRACKER_UNREACHABLE);
        }
    }

    private static Path real(Path path) {
        Path parent = path.getParent();
        return parent == null || Files.exists(path)
                ? RealPaths.ofOrSame(path)
                : real(parent).resolve(path.getFileName());
    }

    /** This path in the version that the copy has. */
    public PathReference inOwnVersion() {
        return in(new Reference.Version(copy.parts().getLast().version()));
    }

    /** This path in the version that the copy's tag has. */
    public PathReference inTag() {
        return in(new Reference.Tag(copy.tag()));
    }

    private PathReference in(Reference.Selector selector) {
        String path = Stream.of(copy.parts().getLast().path(), relative)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
        return new PathReference(copy.artifact().at(selector), path);
    }
}
