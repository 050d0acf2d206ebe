package dev.fileswarm.agent.swarm.tree.patch;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.hash.ParallelTasks;
import dev.fileswarm.agent.content.hash.ProgressCounter;
import dev.fileswarm.agent.content.store.PartFile;
import dev.fileswarm.agent.peer.delta.Differences;
import dev.fileswarm.agent.swarm.tree.reuse.HeldTree;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DataFormatException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a download the blocks that a patch makes of its base, on every core. They are verified like those of a peer. */
public final class PatchFill {
    private static final Logger log = LoggerFactory.getLogger(PatchFill.class);

    private final PatchReader reader;
    private final BaseReader base;
    private final PartFile target;
    private final ChunkLayout layout;
    private final ChunkSet wanted;
    private final ProgressCounter progress;

    /** The target must know its manifest, and nothing else may write to it while the patch is applied. */
    public PatchFill(
            BlockReader patch,
            long patchBytes,
            HeldTree base,
            PartFile target,
            ChunkSet wanted,
            HashProgress listener) {
        this.reader = new PatchReader(
                patch,
                patchBytes,
                target.content().sizeBytes(),
                base.index().body().sizeBytes());
        this.base = new BaseReader(base);
        this.target = target;
        this.layout = target.content().layout();
        this.wanted = wanted.copy();
        this.wanted.removeAll(target.held());
        this.progress = new ProgressCounter(layout.lengthOf(this.wanted), listener);
    }

    /** Applies the hunks in the first bytes of the patch that no earlier call has applied. */
    public void applyUpTo(long arrivedBytes) throws IOException, InterruptedException {
        ParallelTasks.<Hunk>run("patch", () -> reader.next(arrivedBytes), () -> {
            Differences codec = new Differences();
            byte[] bytes = new byte[Hunk.MAX_BYTES];
            return hunk -> apply(hunk, codec, bytes);
        });
    }

    private void apply(Hunk hunk, Differences codec, byte[] bytes) throws IOException {
        List<BlockRun> runs = wantedRunsOf(hunk);
        if (runs.isEmpty()) return;
        try {
            Hunk.predict(hunk.matches(), base, bytes, hunk.lengthBytes());
        } catch (IOException e) {
            log.debug("The base of a part cannot be read, so its blocks are fetched: {}", e.toString());
            return;
        }
        byte[] data = new byte[hunk.data().remaining()];
        hunk.data().get(0, data);
        try {
            codec.apply(data, bytes, hunk.lengthBytes());
        } catch (DataFormatException e) {
            throw new IOException("the patch is malformed: " + e.getMessage(), e);
        }
        for (BlockRun run : runs) {
            int lengthBytes = (int) layout.lengthOf(run);
            // The engine fetches the wrong blocks of a chunk that turns out corrupt, and blames no peer.
            target.accept(run, ByteBuffer.wrap(bytes, (int) (layout.offsetOf(run) - hunk.offset()), lengthBytes));
            progress.add(lengthBytes);
        }
    }

    private List<BlockRun> wantedRunsOf(Hunk hunk) {
        List<BlockRun> runs = new ArrayList<>();
        long end = hunk.offset() + hunk.lengthBytes();
        for (long start = hunk.offset(); start < end; ) {
            ChunkIndex chunk = layout.chunkAt(start);
            long inChunk = start - layout.chunkOffset(chunk);
            int lengthBytes = (int) Math.min(end - start, layout.chunkLength(chunk) - inChunk);
            if (wanted.contains(chunk))
                runs.add(new BlockRun(
                        chunk,
                        (int) (inChunk / ChunkLayout.BLOCK_BYTES),
                        Math.ceilDiv(lengthBytes, ChunkLayout.BLOCK_BYTES)));
            start += lengthBytes;
        }
        return runs;
    }
}
