/**
 * Shows versions as read-only folders through FUSE. {@code Mounts} is the service, and a {@code Mount} is the life of one folder. The kernel's
 * calls go through {@code FuseFiles} to a {@code MountedFiles}, which knows no FUSE. The bytes come from {@code download.ondemand}.
 *
 * <p>Must not know the gateway, syncs or subscriptions.
 */
@NullMarked
package dev.fileswarm.agent.mount;

import org.jspecify.annotations.NullMarked;
