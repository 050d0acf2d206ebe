package dev.fileswarm.agent.sync.state;

import dev.fileswarm.protocol.content.TreeId;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a table by which the {@link SyncMachine} decides.
 *
 * @param hasWork whether a step would do something
 * @param hasCaughtUp whether the table has the tag's version, as far as this machine has heard
 * @param isHashing whether small files are being hashed
 * @param vacatedPaths how many synced paths are gone from the disk, and may be the sources of moves
 * @param sending the last change that this machine has sent
 * @param hasUnsent whether no other member is known to have all that this machine has published
 * @param isNarrowing whether the disk may have files outside the selection that it has yet to give up
 * @param hasProbed whether a path waits for a program, or for a source
 */
public record TableView(
        boolean hasWork,
        boolean hasCaughtUp,
        boolean isHashing,
        long vacatedPaths,
        @Nullable TreeId sending,
        boolean hasUnsent,
        boolean isNarrowing,
        boolean hasProbed) {
    public static final TableView CLOSED = new TableView(false, false, false, 0, null, false, false, false);
}
