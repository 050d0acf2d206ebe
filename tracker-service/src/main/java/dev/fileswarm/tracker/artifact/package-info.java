/**
 * Artifacts, with their signed versions, tags and lists of writers (docs/internals/artifacts.md).
 *
 * <p>The store has no transactions, so a publish takes two writes. Inserting the version under its unique id claims the
 * number; updating the artifact then makes the version visible and moves the tag. A request that finds a claimed number
 * completes the second write, so a crash in between blocks nobody.
 *
 * <p>Knows a tree only by its id and its body's id. It never reads an index, and asks {@code swarm} who holds a tree.
 */
@ApplicationModule(allowedDependencies = {"shared", "problem", "limit", "store", "audit", "peer", "content", "swarm"})
@NullMarked
package dev.fileswarm.tracker.artifact;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
