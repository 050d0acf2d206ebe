package dev.fileswarm.agent.peer.transfer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.peer.delta.ZstdLibrary;
import dev.fileswarm.agent.peer.wire.AcceptCompression;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.CompressedBlocks;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.WireException;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Negotiates compression and deltas on one link and its lane, and decides when they are worth their time. Thread-safe. */
@NullMarked
final class LinkCompression {
    /** Smaller contents arrive faster than the zstd library loads. */
    private static final long MIN_CONTENT_BYTES = 32 << 10;

    private static final int SAMPLE_BYTES = 512;

    /** A sample of random bytes has 221 different values, with a standard deviation of 4.5. */
    private static final int RANDOM_DISTINCT_VALUES = 205;

    /** The time spent compressing, for all links of the process, since they share its processors. */
    private static final AtomicLong BUSY_NANOS = new AtomicLong();

    /** The bytes of blocks that those links have sent, as encoded. */
    private static final AtomicLong WIRE_BYTES = new AtomicLong();

    private final Compression mode;
    private final Clock clock;

    // The codecs that each side has announced, as bits.
    private final AtomicInteger codecsHere = new AtomicInteger();
    private final AtomicInteger codecsThere = new AtomicInteger();

    @GuardedBy("this")
    private final CompressionTuner plainTuner;

    /** For requests with a base. Deltas can raise a link's goodput where plain compression does not. */
    @GuardedBy("this")
    private final CompressionTuner deltaTuner;

    LinkCompression(Compression mode, Clock clock) {
        this.mode = mode;
        this.clock = clock;
        this.plainTuner = new CompressionTuner(clock.nanos());
        this.deltaTuner = new CompressionTuner(clock.nanos());
    }

    /** The frame to send before requesting this much, at most once. May block while the library loads. */
    Optional<Frame> announcementFor(long sizeBytes) {
        return isWorthDecoding(sizeBytes) ? announce(AcceptCompression.ZSTD) : Optional.empty();
    }

    /** The same before following a content that has a base. The peer's answer then precedes its chunk map. */
    Optional<Frame> deltaAnnouncementFor(ContentId content) {
        return isWorthDecoding(content.sizeBytes())
                ? announce(AcceptCompression.ZSTD | AcceptCompression.DELTAS | AcceptCompression.DIFFERENCES)
                : Optional.empty();
    }

    private boolean isWorthDecoding(long sizeBytes) {
        return mode != Compression.OFF && sizeBytes >= MIN_CONTENT_BYTES && ZstdLibrary.isAvailable();
    }

    private Optional<Frame> announce(int codecs) {
        int before = codecsHere.getAndUpdate(announced -> announced | codecs);
        return (before | codecs) == before ? Optional.empty() : Optional.of(new AcceptCompression(before | codecs));
    }

    /** Takes the peer's announcement, and returns the answer to it, if one is due. Does not block. */
    Optional<Frame> peerAccepts(AcceptCompression announcement) {
        codecsThere.updateAndGet(announced -> announced | announcement.codecs());
        return announcement.acceptsDeltas() && mode != Compression.OFF
                ? announce(AcceptCompression.DELTAS)
                : Optional.empty();
    }

    boolean mayRequestDeltas(ContentId content) {
        return has(codecsThere, AcceptCompression.DELTAS) && isWorthDecoding(content.sizeBytes());
    }

    boolean maySendDifferences() {
        return has(codecsThere, AcceptCompression.DIFFERENCES);
    }

    private static boolean has(AtomicInteger codecs, int codec) {
        return (codecs.get() & codec) != 0;
    }

    Blocks inflate(CompressedBlocks frame) throws WireException {
        if (!has(codecsHere, AcceptCompression.ZSTD))
            throw new WireException("frame: type: expected BLOCKS, came COMPRESSED_BLOCKS");
        return ZstdBlocks.inflate(frame);
    }

    /** Whether to try a delta or compression for these blocks. Call it once for each frame that is sent. */
    boolean shouldEncode(Blocks blocks, boolean hasBase) {
        if (mode == Compression.OFF || !has(codecsThere, AcceptCompression.ZSTD)) return false;
        return mode == Compression.ON || isFaster(blocks, hasBase);
    }

    /** Returns the blocks compressed, or empty if they are to be sent as they are. */
    Optional<CompressedBlocks> compress(Blocks blocks) {
        return looksRandom(blocks.data()) ? Optional.empty() : timed(() -> ZstdBlocks.compress(blocks));
    }

    /** Runs an encoder that needs zstd, and counts its time. */
    <F extends Frame> Optional<F> timed(Supplier<Optional<F>> encoder) {
        if (!ZstdLibrary.isAvailable()) return Optional.empty();
        long startNanos = clock.nanos();
        Optional<F> encoded = encoder.get();
        BUSY_NANOS.addAndGet(clock.nanos() - startNanos);
        return encoded;
    }

    /** Counts the result of one attempt at a delta. */
    synchronized void countDelta(Optional<DeltaBlocks> delta) {
        deltaTuner.deltaShrankTo(
                delta.filter(DeltaBlocks::isSmall).map(DeltaBlocks::ratio).orElse(1.0));
    }

    static void countSent(int wireBytes) {
        WIRE_BYTES.addAndGet(wireBytes);
    }

    private synchronized boolean isFaster(Blocks blocks, boolean hasBase) {
        CompressionTuner tuner = hasBase ? deltaTuner : plainTuner;
        tuner.sending(
                blocks.data().remaining(),
                new CompressionTuner.Totals(BUSY_NANOS.get(), WIRE_BYTES.get()),
                clock.nanos());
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
