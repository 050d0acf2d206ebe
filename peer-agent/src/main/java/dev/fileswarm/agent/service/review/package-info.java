/**
 * The review that every way of sharing passes: what it finds, what the user has allowed, and the refusal.
 *
 * <p>Must not know artifacts, commands or where answers are stored.
 */
@NullMarked
package dev.fileswarm.agent.service.review;

import org.jspecify.annotations.NullMarked;
