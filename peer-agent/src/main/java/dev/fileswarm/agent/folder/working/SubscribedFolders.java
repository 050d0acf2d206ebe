package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes a subscribed folder by what is on disk, since its files can be there before the agent serves them, and after. */
public interface SubscribedFolders {
    /** The children through which such a folder has an artifact's files or their names. */
    Set<String> CHILDREN = Set.of("versions", "current", ".fileswarm");

    /** What a folder is subscribed to. */
    record Found(ArtifactId artifact, boolean isPrivate) {}

    Optional<Found> at(Path folder);

    /** Whether the path is the folder with a subscription's records and logs. Reads the disk only if it has that name. */
    static boolean isState(Path path) {
        return path.toString().endsWith(File.separator + ".fileswarm")
                && (Files.exists(path.resolve("lock")) || Files.exists(path.resolve("state.json")));
    }

    /** The folders above a path that may be subscribed ones. */
    static Stream<String> candidatesAbove(String path) {
        return Stream.iterate(path, above -> !above.isEmpty(), TreePaths::parent)
                .filter(above -> CHILDREN.contains(TreePaths.name(above)))
                .map(TreePaths::parent);
    }
}
