package dev.fileswarm.agent.artifact;

import dev.fileswarm.protocol.chain.Change;
import java.util.Map;

/**
 * The fields of a version without a body that its publisher chooses.
 *
 * @param size the sum of the file sizes after the change, in bytes
 * @param files the number of files after the change
 */
public record ChangeDraft(Change change, long size, long files, String message, Map<String, String> attributes) {}
