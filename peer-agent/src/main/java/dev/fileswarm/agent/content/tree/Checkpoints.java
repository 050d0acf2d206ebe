package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.tree.IndexReader.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Evenly spaced positions in an index, from which a look-up starts decoding. The spacing doubles whenever they outgrow their
 * memory budget. Filled by one thread while the index is opened, and only read afterwards.
 */
final class Checkpoints {
    private static final long BUDGET_BYTES = 4 << 20;

    /** The heap that a position takes beside its path. */
    private static final int OVERHEAD_BYTES = 72;

    private List<Position> positions = new ArrayList<>();
    private int spacing = 16;
    private long usedBytes;

    Checkpoints() {
        add(Position.START);
    }

    /** Called after every entry. */
    void offer(IndexReader reader) {
        if (reader.entriesRead() % spacing != 0) return;
        add(reader.position());
        if (usedBytes > BUDGET_BYTES) dropEveryOther();
    }

    /** The last position that passes a test which holds for a leading part of the index; the start if none does. */
    Position last(Predicate<Position> isBeforeGoal) {
        int low = 0;
        int high = positions.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (isBeforeGoal.test(positions.get(middle))) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return positions.get(low);
    }

    private void add(Position position) {
        positions.add(position);
        usedBytes += OVERHEAD_BYTES + position.pathBytes();
    }

    private void dropEveryOther() {
        List<Position> dense = positions;
        positions = new ArrayList<>();
        usedBytes = 0;
        spacing *= 2;
        for (int at = 0; at < dense.size(); at += 2) add(dense.get(at));
    }
}
