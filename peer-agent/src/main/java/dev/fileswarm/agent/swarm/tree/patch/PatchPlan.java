package dev.fileswarm.agent.swarm.tree.patch;

import com.github.luben.zstd.Zstd;
import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.peer.delta.Alignment;
import dev.fileswarm.agent.peer.delta.Differences;
import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.agent.swarm.tree.reuse.Aligner;
import dev.fileswarm.agent.swarm.tree.reuse.HeldTree;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides from samples which large files a patch covers, and how wide their values are. Immutable once made. */
public final class PatchPlan {
    /** Below this, the links' deltas are as fast, and need no further download. */
    public static final long MIN_BYTES = 8 << 20;

    private static final int SAMPLE_BYTES = ChunkLayout.BLOCK_BYTES;
    private static final long BYTES_PER_SAMPLE = 4 << 20;
    private static final int MIN_SAMPLES = 3;
    private static final int MAX_SAMPLES = 32;

    /** The base must save this much more than compression alone would. */
    private static final double MAX_RATIO = 0.9;

    /** Leaves room for a tokenizer beside the weights. */
    private static final double MIN_DENSE_SHARE = 0.95;

    /** A data set of unrelated or unchanged files is not sampled to its end. */
    private static final int MAX_UNRELATED_FILES = 32;

    private static final int MAX_UNCOVERED_FILES = 256;

    private final BaseReader base;
    private final Alignment alignment;
    private final long bodyBytes;

    /** By the numbers of the covered files. */
    private final Map<Integer, Integer> widths = new HashMap<>();

    private long coveredBytes;
    private long denseBytes;
    private int unrelatedFiles;
    private boolean isBaseEdited;
    private @Nullable String pathWithoutBase;

    public PatchPlan(TreeIndex index, BlockReader body, HeldTree base) throws IOException {
        this.base = new BaseReader(base);
        this.alignment = Aligner.alignLocal(index, body, base);
        this.bodyBytes = index.body().sizeBytes();
        int sampledFiles = 0;
        for (TreeEntry.File file : index.largeFiles()) {
            if (sampledFiles++ > MAX_UNCOVERED_FILES + 2 * widths.size()) break;
            if (unrelatedFiles > MAX_UNRELATED_FILES + widths.size()) break;
            sample(file, body);
        }
    }

    /** Equal samples count for neither side, since receivers find equal ranges by the cut list. */
    private void sample(TreeEntry.File file, BlockReader body) throws IOException {
        if (alignment.matches(file.bodyOffset(), file.bodyEnd()).isEmpty()) {
            pathWithoutBase = file.path();
            return;
        }
        int count = Math.clamp(file.sizeBytes() / BYTES_PER_SAMPLE, MIN_SAMPLES, MAX_SAMPLES);
        Samples samples = new Samples();
        for (int number = 0; number < count; number++) {
            long block = file.sizeBytes() / SAMPLE_BYTES * (2L * number + 1) / (2L * count);
            samples.add(body, file.bodyOffset() + block * SAMPLE_BYTES);
        }
        if (samples.unrelated > samples.similar) {
            unrelatedFiles++;
        } else if (samples.similar > 0) {
            widths.put(
                    file.number(),
                    Collections.min(Differences.WIDTHS, Comparator.comparingInt(width -> samples.bytesByWidth[width])));
            coveredBytes += file.sizeBytes();
            if (samples.similar == count) denseBytes += file.sizeBytes();
        }
    }

    private final class Samples {
        final Differences codec = new Differences();
        final byte[] before = new byte[SAMPLE_BYTES];
        final byte[] after = new byte[SAMPLE_BYTES];
        final int[] bytesByWidth = new int[Integer.BYTES + 1];
        int similar;
        int unrelated;

        void add(BlockReader body, long offset) throws IOException {
            try {
                if (predict(offset, before, SAMPLE_BYTES).isEmpty()) return;
            } catch (IOException e) {
                isBaseEdited = true;
                return;
            }
            body.read(ByteBuffer.wrap(after), offset);
            if (Arrays.equals(before, after)) return;
            int best = Integer.MAX_VALUE;
            for (int width : Differences.WIDTHS) {
                int bytes = codec.encode(before, after, SAMPLE_BYTES, width).remaining();
                bytesByWidth[width] += bytes;
                best = Math.min(best, bytes);
            }
            if (best < MAX_RATIO * Zstd.compress(after, 1).length) similar++;
            else unrelated++;
        }
    }

    public boolean pays() {
        return coveredBytes >= MIN_BYTES;
    }

    /** Whether nearly all bytes are in covered files of which every sample has changed, as after a training step. */
    public boolean isDense() {
        return denseBytes >= MIN_DENSE_SHARE * bodyBytes;
    }

    public boolean isBaseEdited() {
        return isBaseEdited;
    }

    public boolean hasUnrelatedFiles() {
        return unrelatedFiles > 0;
    }

    /** A large file for which the base has no counterpart. */
    public Optional<String> pathWithoutBase() {
        return Optional.ofNullable(pathWithoutBase);
    }

    /** Empty for a file that the patch leaves out. */
    Optional<Integer> widthOf(TreeEntry.File file) {
        return Optional.ofNullable(widths.get(file.number()));
    }

    long bodyBytes() {
        return bodyBytes;
    }

    /** Reads what the base has in place of a range of the new body, and returns where it was. */
    List<DeltaBase.Match> predict(long offset, byte[] into, int lengthBytes) throws IOException {
        List<DeltaBase.Match> matches = alignment.matches(offset, offset + lengthBytes);
        Hunk.predict(matches, base, into, lengthBytes);
        return matches;
    }
}
