/** The names of machines, groups, artifacts and tags, and their rules. Does not know which names exist. */
@NullMarked
package dev.fileswarm.protocol.name;

import org.jspecify.annotations.NullMarked;
