package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What this machine remembers of a folder or file that it has pushed or downloaded.
 *
 * @param parts oldest first; a later one overrides an earlier one where they overlap
 * @param isPrivate whether one of the parts' versions is private
 * @param lastPush null if the folder was never pushed to this artifact
 */
@NullMarked
public record FolderStatus(
        String path,
        ArtifactId artifact,
        String tag,
        List<Part> parts,
        boolean isPrivate,
        @Nullable PushOptions lastPush) {
    /** The version of the paths that the patterns select, or of all if there are none. The folder stands for {@code path} in it, which is empty for the root. */
    public record Part(long version, TreeId tree, String path, List<String> include, List<String> exclude) {
        public boolean coversFolder() {
            return include.isEmpty() && exclude.isEmpty();
        }
    }

    /** Whether this folder has been pushed, and lies at, above or below a real path. Its rules then matter to a push of that path. */
    public boolean isPushedAround(Path other) {
        Path own = Path.of(path);
        return lastPush != null && (own.startsWith(other) || other.startsWith(own));
    }
}
