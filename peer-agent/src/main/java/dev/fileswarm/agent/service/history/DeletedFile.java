package dev.fileswarm.agent.service.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A file that a working copy lacks, and that history can restore.
 *
 * @param time when it went; null if that has not been pushed
 */
public record DeletedFile(String path, long size, @Nullable Instant time) {}
