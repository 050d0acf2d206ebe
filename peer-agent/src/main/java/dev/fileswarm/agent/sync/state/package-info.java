/**
 * The life of a sync, as a state machine. Start reading at {@link dev.fileswarm.agent.sync.state.SyncMachine}. Must not do I/O, start a
 * thread, or read a clock.
 */
@NullMarked
package dev.fileswarm.agent.sync.state;

import org.jspecify.annotations.NullMarked;
