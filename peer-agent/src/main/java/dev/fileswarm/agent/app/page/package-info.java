/**
 * The agent's web page: its static files, its browser sessions, and the routes that only its scripts call. It is an
 * extension of the local API.
 *
 * <p>Must not know the command line, and opens no socket. It sees the agent only through the interfaces of
 * {@code service}. A session may call only the routes that are added to {@code PageApi}.
 */
package dev.fileswarm.agent.app.page;
