/**
 * Decides how an attached consumer follows its agent. Must not know clocks, threads or I/O, so that the simulation of rollouts can
 * run it.
 */
@NullMarked
package dev.fileswarm.agent.fleet.attach.state;

import org.jspecify.annotations.NullMarked;
