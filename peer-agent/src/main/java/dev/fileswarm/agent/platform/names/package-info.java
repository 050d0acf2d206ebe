/**
 * How the paths of a tree are spelled on this system's disks. Start at {@link dev.fileswarm.agent.platform.names.PathNames}.
 *
 * <p>It knows nothing of indexes or of which entries a tree has.
 */
@NullMarked
package dev.fileswarm.agent.platform.names;

import org.jspecify.annotations.NullMarked;
