/**
 * The records of the links that this home has given to guests. They exist without a gateway, since history keeps their files.
 *
 * <p>Knows nothing of HTTP.
 */
@NullMarked
package dev.fileswarm.agent.sharing.link;

import org.jspecify.annotations.NullMarked;
