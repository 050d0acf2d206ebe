/** Follows and moves the tag of a sync, fetches files from other members, and serves them. */
@NullMarked
package dev.fileswarm.agent.sync.remote;

import org.jspecify.annotations.NullMarked;
