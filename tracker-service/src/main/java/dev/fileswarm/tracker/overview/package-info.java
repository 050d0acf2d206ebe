/**
 * Totals for the tracker's page, which would otherwise have to read every peer and offer.
 *
 * <p>Only reads, and tells a caller nothing that the lists would not.
 */
@ApplicationModule(allowedDependencies = {"shared", "store", "peer", "content"})
@NullMarked
package dev.fileswarm.tracker.overview;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
