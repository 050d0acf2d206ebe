package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.protocol.content.TreeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version that a folder has had.
 *
 * @param base its attribute of that name
 * @param size the sum of its files' sizes
 */
public record KnownVersion(
        long number, TreeId tree, @Nullable String base, long files, long size, boolean isPrivate) {
    public static KnownVersion of(ArtifactVersion version) {
        return of(TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ false));
    }

    public static KnownVersion of(TreeRequest tree) {
        return new KnownVersion(
                tree.version(),
                tree.id(),
                tree.base(),
                tree.files(),
                tree.size(),
                tree.scope().isPrivate());
    }

    public Lineage lineage() {
        return Lineage.of(number, base);
    }
}
