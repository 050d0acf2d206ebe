package dev.fileswarm.agent.peer.wire;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** A gateway's query to a mirror of the Hugging Face hub, or its answer. The link does not interpret their texts. */
@NullMarked
public sealed interface MirrorFrame extends Frame {
    int MAX_TEXT_BYTES = 8_000;
    int MAX_DATA_BYTES = Blocks.MAX_DATA_BYTES;

    /** Gets exactly one answer with the same number. */
    record Query(int number, String text) implements MirrorFrame {
        public Query {
            Check.text("text", text, MAX_TEXT_BYTES);
        }
    }

    /**
     * An empty text means that the sender does not run a mirror.
     *
     * @param data from position to limit; from the codec, valid until the next frame is read
     */
    record Answer(int number, String text, ByteBuffer data) implements MirrorFrame {
        public Answer {
            Check.text("text", text, MAX_TEXT_BYTES);
            Check.range("data", data.remaining(), 0, MAX_DATA_BYTES);
        }
    }
}
