/**
 * The local API: commands call the agent that runs on this machine, over HTTP on loopback. Only its user may call: the
 * token is in a file that other users cannot read, and cross-origin requests are refused.
 *
 * <p>The routes and the client are derived from the service interfaces, so a new call needs no code here. {@code Call} has the
 * rules.
 *
 * <p>Must not know the web page, which joins as an {@link dev.fileswarm.agent.app.localapi.Extension}, or the command line.
 * It sees the agent only through the interfaces of {@code service}.
 */
package dev.fileswarm.agent.app.localapi;
