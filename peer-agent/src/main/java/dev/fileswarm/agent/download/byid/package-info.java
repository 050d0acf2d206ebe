/** Fetches the files of an artifact by their ids. Knows neither targets nor which version the files belong to. */
@NullMarked
package dev.fileswarm.agent.download.byid;

import org.jspecify.annotations.NullMarked;
