/** The paths and sizes of a version's files, as a publisher sends them to the tracker. Knows nothing of trees or of searching. */
@NullMarked
package dev.fileswarm.protocol.listing;

import org.jspecify.annotations.NullMarked;
