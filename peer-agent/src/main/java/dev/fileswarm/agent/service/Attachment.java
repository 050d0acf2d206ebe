package dev.fileswarm.agent.service;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A program that is attached to a subscribed folder.
 *
 * @param name chosen by that program; untrusted text
 * @param version the version that it uses; null while it has none
 * @param hasFailed whether its hook failed in the last switch to a new version
 */
@NullMarked
public record Attachment(String name, @Nullable Long version, boolean hasHook, boolean hasFailed) {}
