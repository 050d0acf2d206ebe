/**
 * The listings of versions, and the search of their paths (docs/internals/search.md).
 *
 * <p>Each request reads from the store which versions count and who may see them. Only the indexes of listings stay in memory.
 *
 * <p>Cannot tell whether a listing is true, and never changes an artifact.
 */
@ApplicationModule(
        allowedDependencies = {
            "shared",
            "problem",
            "limit",
            "store",
            "peer",
            "content",
            "artifact",
            "rollout",
            "gateway"
        })
@NullMarked
package dev.fileswarm.tracker.search;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
