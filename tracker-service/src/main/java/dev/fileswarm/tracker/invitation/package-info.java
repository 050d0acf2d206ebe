/**
 * Invitations: the secrets that admit new members, their terms, their links, and the count of their uses.
 *
 * <p>It must not know members or their names.
 */
@ApplicationModule(allowedDependencies = {"shared", "problem", "store", "audit", "install"})
@NullMarked
package dev.fileswarm.tracker.invitation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
