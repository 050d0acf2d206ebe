/**
 * What the history of a home has.
 */
@NullMarked
package dev.fileswarm.agent.service.history;

import org.jspecify.annotations.NullMarked;
