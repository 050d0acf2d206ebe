/**
 * The tracker's events, and the reader of their stream.
 *
 * <p>Must not open the stream.
 */
package dev.fileswarm.agent.tracker.event;
