package dev.fileswarm.agent.service.mount;

import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.Nullable;

/**
 * A mount as users see it.
 *
 * @param root the folder or file of the version that it shows; empty for all of it
 * @param follows the tag whose later versions it will show; null if it keeps its version
 * @param files null until the list of the files is known, as is the size
 * @param prefetchedBytes how much of the size is on this machine; null unless the mount fetches everything
 * @param problem why it is not mounted, a read has failed, or it may be outdated; null if all is well
 */
public record MountStatus(
        String path,
        ArtifactId artifact,
        long version,
        String root,
        @Nullable String follows,
        boolean mounted,
        @Nullable Long files,
        @Nullable Long sizeBytes,
        @Nullable Long prefetchedBytes,
        @Nullable String problem) {
    public static MountStatus notMounted(MountRequest request, String why) {
        return new MountStatus(
                request.path(),
                request.version().artifact(),
                request.version().number(),
                request.root(),
                request.follows() ? request.tag() : null,
                /* mounted= */ false,
                null,
                null,
                null,
                why);
    }

    /** Such as {@code nas/birds:v2/train}. */
    public String subject() {
        return artifact.at(new Reference.Version(version)) + (root.isEmpty() ? "" : "/" + root);
    }
}
