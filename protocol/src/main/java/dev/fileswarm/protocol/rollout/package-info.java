/**
 * The words of a rollout: its phases, and what subscribers report. Makes no decision.
 *
 * <p>The tracker enforces the constraints, and derives the REST contract from them. An agent reads a later tracker's unknown value as the
 * one that is marked {@code JsonEnumDefaultValue}, which means neither success nor failure.
 */
@NullMarked
package dev.fileswarm.protocol.rollout;

import org.jspecify.annotations.NullMarked;
