/**
 * The value types that only the agent needs. Those that it shares with the tracker are in the protocol module.
 *
 * <p>Values only. Knows no socket, file or clock; every other package may use it.
 */
package dev.fileswarm.agent.base.model;
