/**
 * What the agent and the tracker exchange about offers, and about the machines that hold a content.
 *
 * <p>Must not make calls.
 */
package dev.fileswarm.agent.tracker.offer;
