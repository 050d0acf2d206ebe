/** Examines, hashes and changes a synced folder. Must not know the tracker or other members. */
@NullMarked
package dev.fileswarm.agent.sync.disk;

import org.jspecify.annotations.NullMarked;
