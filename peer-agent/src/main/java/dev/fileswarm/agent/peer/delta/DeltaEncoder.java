package dev.fileswarm.agent.peer.delta;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.DeltaBlocks;
import dev.fileswarm.agent.peer.wire.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Encodes the frames of one sender. A sample frame is encoded by both methods. If XOR is about as good, the dictionary, which takes several
 * times as long, is not tried for the next frames while they shrink about as well. Not thread-safe.
 */
public final class DeltaEncoder {
    private static final int XOR_LEVEL = 1;
    private static final int DICTIONARY_LEVEL = 3;

    /** Reaches from the end of a frame to the start of the largest window. */
    private static final int WINDOW_LOG = 21;

    private static final int FRAMES_PER_SAMPLE = 64;

    /** The dictionary is worth its time only if it saves this share of a frame more than XOR. */
    private static final double XOR_BONUS = 0.02;

    /** A frame whose ratio exceeds the sample's by this much holds another kind of data. */
    private static final double RATIO_TOLERANCE = 0.08;

    /** A frame that shrinks by less than a sixteenth is not worth the receiver's work. */
    private static final double MAX_RATIO = 15.0 / 16;

    private int framesUntilSample;
    private double sampleRatio;

    /** Returns empty if the base lacks the blocks' window, or if the blocks do not shrink. */
    public Optional<DeltaBlocks> encode(Request request, Blocks blocks, BaseContent base) throws IOException {
        Optional<DeltaBlocks> xor = encode(request, blocks, base, DeltaBlocks.Method.XOR);
        if (xor.isPresent() && framesUntilSample > 0 && ratioOf(xor) <= sampleRatio + RATIO_TOLERANCE) {
            framesUntilSample--;
            return xor;
        }
        Optional<DeltaBlocks> dictionary = encode(request, blocks, base, DeltaBlocks.Method.DICTIONARY);
        sampleRatio = ratioOf(xor);
        framesUntilSample = xor.isPresent() && sampleRatio < ratioOf(dictionary) + XOR_BONUS ? FRAMES_PER_SAMPLE : 0;
        return sampleRatio < ratioOf(dictionary) ? xor : dictionary;
    }

    private static Optional<DeltaBlocks> encode(
            Request request, Blocks blocks, BaseContent base, DeltaBlocks.Method method) throws IOException {
        int sizeBytes = blocks.data().remaining();
        Optional<BaseWindow> window = BaseWindow.read(base, request, blocks.firstBlock(), sizeBytes, method);
        if (window.isEmpty()) return Optional.empty();
        byte[] bytes = new byte[sizeBytes];
        blocks.data().duplicate().get(bytes);
        ByteBuffer data = switch (method) {
            case XOR -> compressXor(bytes, window.get());
            case DICTIONARY -> compressWithDictionary(bytes, window.get());
        };
        if (data.remaining() >= MAX_RATIO * sizeBytes) return Optional.empty();
        return Optional.of(new DeltaBlocks(
                blocks.request(),
                blocks.firstBlock(),
                sizeBytes,
                method,
                window.get().checksum(),
                data));
    }

    private static double ratioOf(Optional<DeltaBlocks> frame) {
        return frame.map(delta -> (double) delta.data().remaining() / delta.sizeBytes())
                .orElse(1.0);
    }

    /** Each plane is a zstd frame, so that it gets entropy tables of its own. */
    private static ByteBuffer compressXor(byte[] bytes, BaseWindow window) {
        window.xorInto(bytes);
        byte[] planes = BytePlanes.split(bytes);
        int planeBytes = planes.length / BytePlanes.COUNT;
        byte[] out = new byte[BytePlanes.COUNT * (int) Zstd.compressBound((long) planeBytes + BytePlanes.COUNT)];
        int length = 0;
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            zstd.setLevel(XOR_LEVEL);
            for (int plane = 0; plane < BytePlanes.COUNT; plane++) {
                int start = plane * planeBytes;
                int end = plane == BytePlanes.COUNT - 1 ? planes.length : start + planeBytes;
                length += zstd.compressByteArray(out, length, out.length - length, planes, start, end - start);
            }
        }
        return ByteBuffer.wrap(out, 0, length);
    }

    private static ByteBuffer compressWithDictionary(byte[] bytes, BaseWindow window) {
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            zstd.setLevel(DICTIONARY_LEVEL).setWindowLog(WINDOW_LOG).loadDict(window.dictionary());
            return ByteBuffer.wrap(zstd.compress(bytes));
        }
    }
}
