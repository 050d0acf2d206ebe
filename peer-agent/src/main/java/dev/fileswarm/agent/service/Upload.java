package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.event.Transports;
import org.jspecify.annotations.NullMarked;

/**
 * A content that is being sent to a peer.
 *
 * @param bytesPerSecond the average since the upload started
 */
@NullMarked
public record Upload(
        String peer, String name, String content, long bytes, long bytesPerSecond, Transports transports) {}
