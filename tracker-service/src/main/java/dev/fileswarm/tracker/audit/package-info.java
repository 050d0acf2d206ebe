/**
 * The audit log: who changed membership or artifacts, when, and from where.
 *
 * <p>Other packages write entries as text. It must not know what a member or an artifact is.
 */
@ApplicationModule(allowedDependencies = {"shared", "limit", "store"})
@NullMarked
package dev.fileswarm.tracker.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
