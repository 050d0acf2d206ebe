/**
 * What the tracker says about artifacts: signed records, readers, subscribers and rollouts.
 *
 * <p>Must not make calls.
 */
package dev.fileswarm.agent.tracker.artifact;
