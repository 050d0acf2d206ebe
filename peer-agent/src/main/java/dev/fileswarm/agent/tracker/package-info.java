/**
 * The agent's client for the tracker: the REST interface as typed calls, the agent's presence, and the tracker's events.
 *
 * <p>{@link dev.fileswarm.agent.tracker.TrackerClient} makes single calls. Topics such as artifacts, rollouts and members have
 * clients of their own. {@link dev.fileswarm.agent.tracker.SignOn} registers the agent and signs it in, {@link
 * dev.fileswarm.agent.tracker.presence.Presence} keeps it online and announces what it holds, and {@link
 * dev.fileswarm.agent.tracker.presence.EventFeed} receives the events.
 *
 * <p>Uses only {@code base} of the agent's packages. Must not know files, stores or the terminal: keys come as a {@link
 * dev.fileswarm.agent.tracker.Signer}, and listeners get whatever should be saved or shown.
 */
package dev.fileswarm.agent.tracker;
