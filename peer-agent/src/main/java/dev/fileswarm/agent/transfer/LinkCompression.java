package dev.fileswarm.agent.transfer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.time.Clock;
import dev.fileswarm.agent.wire.AcceptCompression;
import dev.fileswarm.agent.wire.Blocks;
import dev.fileswarm.agent.wire.CompressedBlocks;
import dev.fileswarm.agent.wire.Frame;
import dev.fileswarm.agent.wire.WireException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Negotiates compression on one link, and applies it to the frames of the link and of its lane. Thread-safe. */
@NullMarked
final class LinkCompression {
    /** Smaller contents arrive faster than the zstd library loads. */
    private static final long MIN_CONTENT_BYTES = 32 << 10;

    /** After each frame that did not compress, twice as many are sent without trying, up to this many. */
    private static final int MAX_SKIPPED_FRAMES = 32;

    /** The time spent compressing, for all links of the process, since they share its processors. */
    private static final AtomicLong BUSY_NANOS = new AtomicLong();

    private final Compression mode;
    private final Clock clock;
    private final AtomicBoolean acceptsHere = new AtomicBoolean();
    private volatile boolean acceptsThere;

    @GuardedBy("this")
    private final CompressionTuner tuner;

    @GuardedBy("this")
    private int backoffFrames;

    @GuardedBy("this")
    private int framesToSkip;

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
        if (mode == Compression.OFF || !acceptsThere || !ZstdBlocks.isAvailable() || !shouldTry(blocks))
            return Optional.empty();
        long startNanos = clock.nanos();
        Optional<CompressedBlocks> compressed = ZstdBlocks.compress(blocks);
        BUSY_NANOS.addAndGet(clock.nanos() - startNanos);
        tried(compressed.isPresent());
        return compressed;
    }

    private synchronized boolean shouldTry(Blocks blocks) {
        tuner.sending(blocks.data().remaining(), BUSY_NANOS.get(), clock.nanos());
        if (mode == Compression.AUTO && !tuner.compresses()) return false;
        if (framesToSkip == 0) return true;
        framesToSkip--;
        return false;
    }

    /** A single frame that does not compress skips none, since folders mix archives and text. */
    private synchronized void tried(boolean didCompress) {
        framesToSkip = didCompress ? 0 : backoffFrames;
        backoffFrames = didCompress ? 0 : Math.clamp(2L * backoffFrames, 1, MAX_SKIPPED_FRAMES);
    }
}
