/**
 * The agent's Prometheus metrics and its readiness route. An agent without {@code metrics-port} loads none of it.
 *
 * <p>Only reads the agent's state, when it is asked. Must not know the tracker, transfers or the command line.
 */
@NullMarked
package dev.fileswarm.agent.fleet.metrics;

import org.jspecify.annotations.NullMarked;
