package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.tree.PathList;

/**
 * The first and last states of the past day on one disk, which history gives up only on request.
 *
 * @param paths each with its artifact, the largest first
 */
public record RecentFiles(PathList paths, long bytes) {}
