/**
 * Takes files from guests: by PUT, from a form, or by tus. Start reading at {@code UploadRoute}. All three ways write a {@code PendingUpload},
 * which {@code DropFolder} places, and {@code Drop} applies the limits of a link.
 *
 * <p>No answer may name a local path, or the name under which a file was stored. Must know the agent only as an {@code UploadHost}.
 */
@org.jspecify.annotations.NullMarked
package dev.fileswarm.agent.gateway.http.upload;
