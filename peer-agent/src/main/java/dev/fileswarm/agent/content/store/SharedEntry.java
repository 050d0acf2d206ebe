package dev.fileswarm.agent.content.store;

import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A shared file as the catalogue knows it.
 *
 * @param path absolute; there is one entry a path
 * @param name the file name it is offered under
 * @param stamp the file's when it was hashed
 * @param sha1 40 hex digits, where the owner states it
 * @param isOffered whether it is listed under its name; what was only fetched is held and served, but not offered
 * @param awaySinceMillis when it was found missing, since 1970; 0 while it is there. One that is away is not served.
 *     It is -1 for a file that is {@linkplain #unshared no longer shared}
 */
public record SharedEntry(
        Path path,
        String name,
        ContentId content,
        FileStamp stamp,
        Optional<String> sha1,
        boolean isOffered,
        long awaySinceMillis) {
    private static final long UNSHARED = -1;

    public SharedEntry(
            Path path, String name, ContentId content, FileStamp stamp, Optional<String> sha1, boolean isOffered) {
        this(path, name, content, stamp, sha1, isOffered, 0);
    }

    public boolean isAway() {
        return awaySinceMillis != 0;
    }

    /** The same file, found missing then. */
    public SharedEntry awaySince(long millis) {
        return new SharedEntry(path, name, content, stamp, sha1, isOffered, millis);
    }

    /** The same file, of which only the hashes are kept. It is away until it is shared anew. */
    public SharedEntry unshared() {
        return new SharedEntry(path, name, content, stamp, sha1, /* isOffered= */ false, UNSHARED);
    }

    public boolean isUnshared() {
        return awaySinceMillis == UNSHARED;
    }

    /** The same file, there again. */
    public SharedEntry back() {
        return awaySince(0);
    }
}
