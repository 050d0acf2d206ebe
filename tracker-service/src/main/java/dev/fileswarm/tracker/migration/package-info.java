/**
 * Brings a store of an earlier release to today's format, before anything else uses it. Only this package knows the earlier formats.
 * It works on plain documents, because the classes of other packages follow today's format. No other module may depend on it.
 */
@ApplicationModule(allowedDependencies = {"store", "content", "invitation"})
@NullMarked
package dev.fileswarm.tracker.migration;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
