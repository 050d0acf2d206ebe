package dev.fileswarm.agent.content.hash;

import dev.fileswarm.agent.base.model.Manifest;
import dev.fileswarm.protocol.content.ContentId;
import java.util.Optional;

/**
 * What hashing told of a file.
 *
 * @param stamp the file's as it was hashed
 * @param sha1 40 hex digits, where it was asked for
 */
public record HashedFile(ContentId content, Manifest manifest, FileStamp stamp, Optional<String> sha1) {}
