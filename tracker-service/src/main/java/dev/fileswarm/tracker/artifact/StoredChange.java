package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change of a version, and its position in its chain.
 *
 * @param checkpoint the number of the checkpoint's version
 * @param checkpointIds the ids of the checkpoint's contents
 * @param bytes null unless the query has asked for them
 */
@SuppressWarnings("ArrayRecordComponent") // the store maps it to binary data, and nothing compares it
record StoredChange(
        long checkpoint, List<String> checkpointIds, int depth, long earlierBytes, byte @Nullable [] bytes) {
    /** The field that all queries but one leave out. */
    static final String BYTES = "change.bytes";

    static StoredChange of(ChainPosition position, byte[] bytes) {
        return new StoredChange(
                position.checkpoint().number(),
                position.checkpoint().contents().stream()
                        .map(ContentId::toString)
                        .toList(),
                position.depth(),
                position.earlierBytes(),
                bytes);
    }

    /** The tree id that the checkpoint's index would have as a version. */
    String checkpointTree() {
        return treeOf(checkpointIds);
    }

    static String treeOf(List<String> checkpointIds) {
        return TreeId.PREFIX + checkpointIds.getFirst();
    }

    /** Whether this change continues the count and the checkpoint of its parent, or starts anew at that parent. */
    boolean follows(VersionDocument parent) {
        StoredChange former = parent.change();
        return depth == 1
                || (former != null
                        && checkpoint == former.checkpoint
                        && checkpointIds.equals(former.checkpointIds)
                        && depth == former.depth + 1
                        && earlierBytes == former.earlierBytes + parent.changeBytes());
    }
}
