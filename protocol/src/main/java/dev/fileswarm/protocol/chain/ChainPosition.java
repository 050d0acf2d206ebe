package dev.fileswarm.protocol.chain;

import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a change stands in its chain.
 *
 * @param tag the tag that the chain belongs to
 * @param depth how many changes lead from the checkpoint to this version, this one included
 * @param earlierBytes the size of the others among them
 */
public record ChainPosition(String tag, Parent parent, Checkpoint checkpoint, int depth, long earlierBytes) {
    /** These bound the work of a reader that starts at the checkpoint. */
    static final int MAX_DEPTH = 2_000;

    static final long MAX_EARLIER_BYTES = 32 << 20;

    private static final int USUAL_DEPTH = 500;
    private static final long USUAL_BYTES = 4 << 20;

    /** The version that a change applies to. */
    public record Parent(long number, TreeId tree) {}

    /**
     * A version whose whole index members serve.
     *
     * @param annex the files' times and the ids of the earlier versions; null if the version has a body
     */
    public record Checkpoint(
            long number, ContentId index, @Nullable ContentId annex) {
        /** The contents that a holder of the chain serves. */
        public List<ContentId> contents() {
            return annex == null ? List.of(index) : List.of(index, annex);
        }
    }

    /** The first change after a version that has a body. That version's own index is the checkpoint. */
    public static ChainPosition first(String tag, Parent parent) {
        return afterCheckpoint(tag, parent, parent.tree().index(), null);
    }

    /** The position of a change that makes its parent a checkpoint. */
    public static ChainPosition afterCheckpoint(String tag, Parent parent, ContentId index, @Nullable ContentId annex) {
        return new ChainPosition(tag, parent, new Checkpoint(parent.number(), index, annex), 1, 0);
    }

    /** The position that follows this one, if it keeps the checkpoint. The argument is the version at this position. */
    public ChainPosition next(Parent own) {
        return new ChainPosition(
                tag,
                own,
                checkpoint,
                depth + 1,
                earlierBytes + own.tree().content().sizeBytes());
    }

    /** Whether a change at this position should rather name a new checkpoint. */
    public boolean isCheckpointDue() {
        return depth > USUAL_DEPTH || earlierBytes > USUAL_BYTES;
    }

    /** Whether the parent is the checkpoint. */
    public boolean followsCheckpoint() {
        return depth == 1;
    }
}
