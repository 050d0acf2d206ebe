/** Where clients without an agent download files. The tracker only names that gateway, and never contacts it. */
@NullMarked
@ApplicationModule(allowedDependencies = {})
package dev.fileswarm.tracker.gateway;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
