package dev.fileswarm.agent.peer.transfer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.util.Native;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.CompressedBlocks;
import dev.fileswarm.agent.peer.wire.WireException;
import java.io.File;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compresses and inflates block frames. Each frame stands alone, so frames can be cancelled and can change their transport. */
@NullMarked
final class ZstdBlocks {
    private static final Logger log = LoggerFactory.getLogger(ZstdBlocks.class);

    private static final int LEVEL = 1;

    /** A frame that shrinks by less than a sixteenth is not worth the receiver's work. */
    private static final int MIN_SAVING_DIVISOR = 16;

    private static final boolean IS_AVAILABLE = load();

    private ZstdBlocks() {}

    private static boolean load() {
        try {
            loadFromAnyFolder();
            return true;
        } catch (LinkageError e) {
            log.warn(
                    "Transfers use neither compression nor deltas, because the zstd library cannot be loaded. Name a writable"
                            + " folder that is not mounted noexec with FILESWARM_JAVA_OPTS=-DZstdTempFolder=DIR. The cause: {}",
                    e.toString());
            return false;
        }
    }

    /**
     * A package's runtime contains the library. Other installations unpack it into the temporary folder or, if that is read-only
     * or mounted noexec, into the folder that the launcher names.
     */
    private static void loadFromAnyFolder() {
        try {
            Native.load();
        } catch (LinkageError e) {
            String folder = System.getProperty("fileswarm.nativeFolder");
            if (folder == null) throw e;
            Native.load(new File(folder));
        }
    }

    /** Loads the native library on the first call. */
    static boolean isAvailable() {
        return IS_AVAILABLE;
    }

    /** Returns empty if the blocks do not compress. */
    static Optional<CompressedBlocks> compress(Blocks blocks) {
        byte[] raw = toArray(blocks.data());
        byte[] compressed = Zstd.compress(raw, LEVEL);
        if (compressed.length >= raw.length - raw.length / MIN_SAVING_DIVISOR) return Optional.empty();
        return Optional.of(
                new CompressedBlocks(blocks.request(), blocks.firstBlock(), raw.length, ByteBuffer.wrap(compressed)));
    }

    /** Allocates the stated size and no more, whatever the data claims. */
    static Blocks inflate(CompressedBlocks frame) throws WireException {
        byte[] compressed = toArray(frame.data());
        byte[] raw = new byte[frame.sizeBytes()];
        String problem;
        try {
            long sizeBytes = Zstd.decompress(raw, compressed);
            if (sizeBytes == raw.length) return new Blocks(frame.request(), frame.firstBlock(), ByteBuffer.wrap(raw));
            problem = sizeBytes + " bytes";
        } catch (ZstdException e) {
            problem = "more, or no zstd data (" + e.getMessage() + ")";
        }
        throw new WireException(
                "COMPRESSED_BLOCKS: data: expected " + raw.length + " bytes after inflating, came " + problem);
    }

    private static byte[] toArray(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        return bytes;
    }
}
