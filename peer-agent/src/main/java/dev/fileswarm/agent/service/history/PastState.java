package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A file or folder at a point in time.
 *
 * @param version the newest known one that had been pushed by then
 * @param path the one that it had in that version, before any later move
 * @param gapUntil the next known version, if there are unknown ones before it, which may have been pushed by then too; otherwise null
 * @param newest the newest known version
 * @param isFromHistory whether it has to be restored, rather than downloaded
 */
@NullMarked
public record PastState(
        ArtifactVersion version,
        String path,
        @Nullable ArtifactVersion gapUntil,
        ArtifactVersion newest,
        boolean isFromHistory) {}
