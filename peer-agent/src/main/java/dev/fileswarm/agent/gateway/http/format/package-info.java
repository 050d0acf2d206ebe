/**
 * The forms in which the gateway shows a folder: HTML, JSON, WebDAV's XML and ZIP.
 *
 * <p>Knows nothing of connections, credentials or trees. The caller passes only what the client may see.
 */
@org.jspecify.annotations.NullMarked
package dev.fileswarm.agent.gateway.http.format;
