package dev.fileswarm.agent.service;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How an agent reaches a prefix that it can read.
 *
 * @param description names the endpoint, the region and the credentials' source
 * @param writeProblem why it cannot write there; null if it can
 */
@NullMarked
public record BucketAccess(String description, @Nullable String writeProblem) {}
