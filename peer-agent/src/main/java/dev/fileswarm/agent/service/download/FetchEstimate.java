package dev.fileswarm.agent.service.download;

import org.jspecify.annotations.NullMarked;

/**
 * What a download would do.
 *
 * @param size the sum of the sizes of the selected files
 * @param fetchBytes the most that would be fetched, before compression and with any chunks of zeros
 */
@NullMarked
public record FetchEstimate(String file, long size, long fetchBytes, long filesWritten, long filesRemoved) {}
