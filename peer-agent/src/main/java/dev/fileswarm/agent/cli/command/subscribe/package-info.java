/**
 * The commands of a subscriber: {@code subscribe}, {@code subscriptions} and {@code unsubscribe} (docs/reference/subscriptions.md).
 *
 * <p>Must not know the commands of other topics.
 */
@NullMarked
package dev.fileswarm.agent.cli.command.subscribe;

import org.jspecify.annotations.NullMarked;
