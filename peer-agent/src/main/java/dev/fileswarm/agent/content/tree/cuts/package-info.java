/**
 * Content-defined chunking, and the cut list that records the pieces of a tree's large files.
 *
 * <p>Knows nothing of where the bytes come from, or of what the pieces are used for.
 */
@NullMarked
package dev.fileswarm.agent.content.tree.cuts;

import org.jspecify.annotations.NullMarked;
