/**
 * Takes files from guests: by PUT, from a form, or by tus. All three write a {@code Part}, which {@code DropFolder} places.
 *
 * <p>No answer may name a local path, or the name under which a file was stored.
 */
@NullMarked
package dev.fileswarm.agent.gateway.http.upload;

import org.jspecify.annotations.NullMarked;
