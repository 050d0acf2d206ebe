/**
 * Reads a local folder as a tree: scanning it for a push, comparing it with an index, and copying it.
 *
 * <p>Uses {@code tree}, {@code cuts}, {@code hash}, {@code store} and {@code model}. Knows nothing of the agent's home: the caller says which files are
 * Fileswarm's own.
 */
@NullMarked
package dev.fileswarm.agent.content.tree.scan;

import org.jspecify.annotations.NullMarked;
