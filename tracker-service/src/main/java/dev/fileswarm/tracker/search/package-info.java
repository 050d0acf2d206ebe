/**
 * The listings of versions, and the search of their paths (docs/internals/search.md).
 *
 * <p>Each request sees the versions and readers that the store has at that moment.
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
