package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.content.tree.PathList;
import org.jspecify.annotations.NullMarked;

/**
 * The files that a restore concerns.
 *
 * @param extra those at the target that the version lacks
 * @param missing those that cannot be had, so that the restore would fail
 */
@NullMarked
public record RestorePreview(PathList added, PathList replaced, PathList extra, PathList missing) {}
