package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.protocol.name.Reference;
import org.jspecify.annotations.NullMarked;

/**
 * What the start of a sync would do, in files.
 *
 * @param isNew whether it would create the artifact
 * @param isMerge whether it needs consent: the folder has files and is no working copy of the artifact, or deletions would spread
 * @param isPublic whether every machine can read the artifact
 * @param deleted those that were deleted here while the folder was not synced, and would be deleted for everyone
 * @param gitignored those among the files of a new artifact that {@code .gitignore} files list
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
        long setAside,
        long deleted,
        long gitignored) {}
