/**
 * Compares a folder on disk with an index. Updates, edits, {@code verify} and subscriptions all decide from this comparison.
 *
 * <p>Changes nothing, and knows nothing of what its callers do about a difference.
 */
@NullMarked
package dev.fileswarm.agent.content.tree.compare;

import org.jspecify.annotations.NullMarked;
