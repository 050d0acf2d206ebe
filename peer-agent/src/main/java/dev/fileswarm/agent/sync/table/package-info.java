/** What a member of a sync knows of each path: the head, the base and the disk. Must not do I/O, or know who decides. */
@NullMarked
package dev.fileswarm.agent.sync.table;

import org.jspecify.annotations.NullMarked;
