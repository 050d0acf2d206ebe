package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The base of a synced folder, which lies in the sync's table. The folder's {@link WorkingCopy} answers from here. No method waits for the
 * sync's thread. Thread-safe.
 */
@NullMarked
public interface SyncedBase {
    /** The last version that the sync has applied; empty before its first one. Reads no file. */
    Optional<FolderEvent> last();

    /** Grows whenever the base may have changed, and is never negative. Reads no file. */
    long revision();

    /** Writes the index and the identities of the base, without syncing them. Returns what the base is; empty if there is none yet. */
    Optional<FolderEvent> write(TreeMetadata into) throws IOException;

    /** The places that should have a content of the base. */
    Stream<FileBytes> find(ContentId content);
}
