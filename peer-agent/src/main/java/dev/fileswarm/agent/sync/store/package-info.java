/** What the home stores of a sync: its record and its table. docs/internals/sync.md has the formats. */
@NullMarked
package dev.fileswarm.agent.sync.store;

import org.jspecify.annotations.NullMarked;
