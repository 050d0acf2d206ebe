package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkIndex;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The chunks that readers of a content need at present.
 *
 * @param urgent the chunks at or just after a reader's position, most urgent first
 * @param ahead the rest of the readers' read-ahead, in the order in which it will be read
 */
@NullMarked
public record Demand(List<ChunkIndex> urgent, List<ChunkIndex> ahead) {
    public static final Demand NONE = new Demand(List.of(), List.of());

    public Demand {
        urgent = List.copyOf(urgent);
        ahead = List.copyOf(ahead);
    }

    public boolean isEmpty() {
        return urgent.isEmpty() && ahead.isEmpty();
    }

    /** All chunks by falling priority. */
    Stream<ChunkIndex> chunks() {
        return Stream.concat(urgent.stream(), ahead.stream());
    }
}
