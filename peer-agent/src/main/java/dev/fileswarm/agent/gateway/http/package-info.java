/**
 * Serves offered files and artifacts over HTTP to programs that know nothing of Fileswarm. It is read-only.
 *
 * <p>Reads bytes only by content id, through {@code sharing.download.reader}, and never by a path from a request. Knows nothing of the command
 * line or the local API.
 */
@org.jspecify.annotations.NullMarked
package dev.fileswarm.agent.gateway.http;
