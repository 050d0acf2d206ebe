package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.agent.base.model.ContentId;
import dev.fileswarm.agent.content.tree.TreeId;

/**
 * The tree that a scan made.
 *
 * @param bytesRead the bytes that were hashed, as opposed to known from the previous scan
 */
public record ScanResult(TreeId id, ContentId body, long bytesRead, ScanSummary summary) {}
