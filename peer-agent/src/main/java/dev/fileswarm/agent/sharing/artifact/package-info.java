/**
 * Publishes versions of artifacts and resolves references to them, trusting the signatures of owners and their writers
 * instead of the tracker (docs/internals/artifacts.md). {@link dev.fileswarm.agent.sharing.artifact.Artifacts} is the entry point.
 *
 * <p>Knows a tree only by its id: it reads no folder and transfers no content.
 */
@NullMarked
package dev.fileswarm.agent.sharing.artifact;

import org.jspecify.annotations.NullMarked;
