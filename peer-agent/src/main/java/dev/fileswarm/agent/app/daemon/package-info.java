/**
 * One running agent: presence at the tracker, links to peers, what it offers, fetches and does between people, put together
 * behind {@link dev.fileswarm.agent.service.AgentService}.
 *
 * <p>Commands use it in their own process or, through {@code page}, in the one that already runs. Knows nothing of command
 * lines or HTTP servers.
 */
package dev.fileswarm.agent.app.daemon;
