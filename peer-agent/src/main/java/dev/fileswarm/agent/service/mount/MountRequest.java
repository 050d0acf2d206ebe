package dev.fileswarm.agent.service.mount;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A version that is to be shown in a folder. It is also a part of the mount's stored record.
 *
 * @param path the absolute path of the folder
 * @param tag the tag that has named the version; null if a number has
 * @param root the folder or file of the version that is shown; empty for all of it
 * @param follows whether new opens get the tag's later versions
 * @param cacheBytes the size of the cache. All mounts share one, which has the largest of their sizes
 */
public record MountRequest(
        String path,
        ArtifactVersion version,
        @Nullable String tag,
        String root,
        boolean follows,
        boolean prefetches,
        boolean allowsOthers,
        boolean outsideLinks,
        long cacheBytes) {
    public static final long DEFAULT_CACHE_BYTES = 10L << 30;

    /** With the defaults. Only a tag of a synced folder is followed. */
    public static MountRequest of(Path folder, PathReference named, ArtifactVersion version) {
        String tag = named.version().selector() instanceof Reference.Tag selector ? selector.name() : null;
        return new MountRequest(
                folder.toString(),
                version.withoutCopyCount(),
                tag,
                named.path(),
                /* follows= */ tag != null && SyncMark.in(version.attributes()) != SyncMark.NONE,
                /* prefetches= */ false,
                /* allowsOthers= */ false,
                /* outsideLinks= */ false,
                DEFAULT_CACHE_BYTES);
    }

    public MountRequest at(Path folder, ArtifactVersion other) {
        return new MountRequest(
                folder.toString(),
                other.withoutCopyCount(),
                tag,
                root,
                follows,
                prefetches,
                allowsOthers,
                outsideLinks,
                cacheBytes);
    }

    public Path folder() {
        return Path.of(path);
    }
}
