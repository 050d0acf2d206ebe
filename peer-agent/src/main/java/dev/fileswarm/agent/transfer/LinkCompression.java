package dev.fileswarm.agent.transfer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.time.Clock;
import dev.fileswarm.agent.wire.AcceptCompression;
import dev.fileswarm.agent.wire.Blocks;
import dev.fileswarm.agent.wire.CompressedBlocks;
import dev.fileswarm.agent.wire.Frame;
import dev.fileswarm.agent.wire.WireException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Negotiates compression on one link, and applies it to the frames of the link and of its lane. Thread-safe. */
@NullMarked
final class LinkCompression {
    /** Smaller contents arrive faster than the zstd library loads. */
    private static final long MIN_CONTENT_BYTES = 32 << 10;

    private static final int SAMPLE_BYTES = 512;

    /** A sample of random bytes has 221 different values, with a standard deviation of 4.5. */
    private static final int RANDOM_DISTINCT_VALUES = 205;

    /** The time spent compressing, for all links of the process, since they share its processors. */
    private static final AtomicLong BUSY_NANOS = new AtomicLong();

    private final Compression mode;
    private final Clock clock;
    private final AtomicBoolean acceptsHere = new AtomicBoolean();
    private volatile boolean acceptsThere;

    @GuardedBy("this")
    private final CompressionTuner tuner;

    LinkCompression(Compression mode, Clock clock) {
        this.mode = mode;
        this.clock = clock;
        this.tuner = new CompressionTuner(clock.nanos());
    }

    /** The frame to send before requesting blocks of this content, at most once. May block while the library loads. */
    Optional<Frame> announcementFor(ContentId content) {
        boolean isDue = mode != Compression.OFF
                && content.sizeBytes() >= MIN_CONTENT_BYTES
                && ZstdBlocks.isAvailable()
                && acceptsHere.compareAndSet(false, true);
        return isDue ? Optional.of(new AcceptCompression(AcceptCompression.ZSTD)) : Optional.empty();
    }

    void peerAccepts(AcceptCompression announcement) {
        acceptsThere = announcement.acceptsZstd();
    }

    Blocks inflate(CompressedBlocks frame) throws WireException {
        if (!acceptsHere.get()) throw new WireException("frame: type: expected BLOCKS, came COMPRESSED_BLOCKS");
        return ZstdBlocks.inflate(frame);
    }

    /** Returns the blocks compressed, or empty if they are to be sent as they are. */
    Optional<CompressedBlocks> compress(Blocks blocks) {
        if (mode == Compression.OFF || !acceptsThere) return Optional.empty();
        if ((mode == Compression.AUTO && !isFaster(blocks)) || looksRandom(blocks.data()) || !ZstdBlocks.isAvailable())
            return Optional.empty();
        long startNanos = clock.nanos();
        Optional<CompressedBlocks> compressed = ZstdBlocks.compress(blocks);
        BUSY_NANOS.addAndGet(clock.nanos() - startNanos);
        return compressed;
    }

    private synchronized boolean isFaster(Blocks blocks) {
        tuner.sending(blocks.data().remaining(), BUSY_NANOS.get(), clock.nanos());
        return tuner.compresses();
    }

    /** Recognizes archives, media and encrypted data by a sample, in a small fraction of the time that zstd would take. */
    static boolean looksRandom(ByteBuffer data) {
        int stride = (data.remaining() / SAMPLE_BYTES - 1) | 1; // odd, so that it meets every byte of a number
        if (stride < 1) return false;
        BitSet values = new BitSet(256);
        for (int sample = 0; sample < SAMPLE_BYTES; sample++)
            values.set(data.get(data.position() + sample * stride) & 0xFF);
        return values.cardinality() >= RANDOM_DISTINCT_VALUES;
    }
}
