package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;

/**
 * What the start of a sync would do, in files.
 *
 * @param isNew whether it would create the artifact
 * @param isMerge whether the folder has files, but is no working copy of the artifact
 * @param isPublic whether every machine can read the artifact
 */
@NullMarked
public record SyncPreview(
        Reference tag,
        SyncRole role,
        boolean isNew,
        boolean isMerge,
        boolean isPublic,
        long fetched,
        long published,
        long setAside) {}
