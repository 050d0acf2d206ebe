/**
 * Decides when a server is started, checked and stopped. {@link dev.fileswarm.agent.fleet.serving.state.ServerMachine} has all
 * transitions. Must not know clocks, threads or I/O, so that the simulation of rollouts can run it.
 */
@NullMarked
package dev.fileswarm.agent.fleet.serving.state;

import org.jspecify.annotations.NullMarked;
