package dev.fileswarm.agent.swarm.tree.reuse;

import dev.fileswarm.agent.content.hash.BlockReader;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.peer.delta.Alignment;
import dev.fileswarm.agent.peer.delta.BaseContent;
import dev.fileswarm.agent.peer.delta.LocalBase;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds out which bytes of a base resemble which bytes of a wanted content. Files are paired by path, or by {@link RenamedFiles}. Within a pair, bytes are
 * aligned by tensor, by the pieces that the files share, or else by offset. A wrong guess only makes deltas larger.
 */
public final class Aligner {
    /** Tensors beyond it are not aligned. */
    private static final int MAX_REMEMBERED = 100_000;

    /** In place of a path's hash, for a tensor that has moved to another shard. */
    private static final int ANY_FILE = 0;

    private final BaseContent base;
    private final Iterable<EntryPair> pairs;
    private final ChangedFiles pieces;
    private final boolean isLocal;
    private final Function<TreeEntry.File, Optional<Path>> basePaths;

    private final RenamedFiles renamed = new RenamedFiles();

    /** Safetensors files whose tensors have moved, or may have moved to other shards. */
    private final List<TreeEntry.File> formerWeights = new ArrayList<>();

    private final List<TreeEntry.File> nextWeights = new ArrayList<>();

    /** Made of hashes, since names are untrusted and may be long. */
    private record TensorKey(int pathHash, int nameHash) {}

    private Aligner(
            BaseContent base,
            Iterable<EntryPair> pairs,
            ChangedFiles pieces,
            Function<TreeEntry.File, Optional<Path>> basePaths,
            boolean isLocal) {
        this.base = base;
        this.pairs = pairs;
        this.pieces = pieces;
        this.isLocal = isLocal;
        this.basePaths = basePaths;
        for (EntryPair pair : pairs) {
            // A checkpoint may be added beside its base. Only the publisher can check that guess, by samples.
            if (pair.former() instanceof TreeEntry.File file && (pair.next() == null || (isLocal && file.isLarge())))
                renamed.add(file);
            if (skipsHeader(pair)) continue;
            if (pair.former() instanceof TreeEntry.File file && isWeights(file)) formerWeights.add(file);
            if (pair.next() instanceof TreeEntry.File file && isWeights(file)) nextWeights.add(file);
        }
    }

    /** For the body of a tree. The base is the body of the held tree. */
    public static Aligner ofTrees(TreeIndex index, ReuseMap local, HeldTree held, BaseContent base) {
        return new Aligner(
                base,
                pairsOf(held.index(), index, TreeIndex::files),
                local.changedFiles(),
                held::findUnchanged,
                /* isLocal= */ false);
    }

    /** Aligns the large files of a body that is on this machine, so that its headers cost nothing. */
    public static Alignment alignLocal(TreeIndex index, BlockReader body, HeldTree held) {
        return new Aligner(
                        whole(held.index().body(), held::readBody),
                        pairsOf(held.index(), index, TreeIndex::largeFiles),
                        ChangedFiles.NONE,
                        held::findUnchanged,
                        /* isLocal= */ true)
                .align(whole(index.body(), body))
                .alignment();
    }

    private static BaseContent whole(ContentId id, BlockReader reader) {
        return new BaseContent(
                id,
                ChunkSet.all(id.layout().chunkCount()),
                (run, into) -> reader.read(into, id.layout().offsetOf(run)));
    }

    private static Iterable<EntryPair> pairsOf(
            TreeIndex former, TreeIndex next, Function<TreeIndex, Iterable<TreeEntry.File>> filesOf) {
        return former.isSingleFile() && next.isSingleFile()
                ? List.of(new EntryPair(
                        former.files().iterator().next(),
                        next.files().iterator().next()))
                : EntryPair.of(filesOf.apply(former), filesOf.apply(next));
    }

    /** For a plain file. */
    public static Aligner ofFiles(String name, ContentId wanted, BaseContent base) {
        EntryPair pair = new EntryPair(
                new TreeEntry.File(name, false, base.id(), 0, 0), new TreeEntry.File(name, false, wanted, 0, 0));
        return new Aligner(base, List.of(pair), ChangedFiles.NONE, _ -> Optional.empty(), /* isLocal= */ false);
    }

    /** A file that keeps its size probably keeps its layout, which saves fetching its header first. */
    private boolean skipsHeader(EntryPair pair) {
        return !isLocal
                && pair.former() instanceof TreeEntry.File former
                && pair.next() instanceof TreeEntry.File next
                && former.sizeBytes() == next.sizeBytes();
    }

    private static boolean isWeights(TreeEntry.File file) {
        return file.isLarge() && file.path().endsWith(".safetensors");
    }

    /** The chunks with the headers that {@link #align} reads, as far as the chunks that have arrived tell. */
    public ChunkSet headerChunks(BaseContent arrived) {
        ChunkLayout layout = arrived.id().layout();
        ChunkSet chunks = ChunkSet.none(layout.chunkCount());
        if (formerWeights.isEmpty()) return chunks;
        for (TreeEntry.File file : nextWeights) {
            int first = layout.chunkAt(file.bodyOffset()).value();
            int last = layout.chunkAt(knownHeaderEnd(arrived, file) - 1).value();
            IntStream.rangeClosed(first, last).mapToObj(ChunkIndex::new).forEach(chunks::add);
        }
        return chunks;
    }

    private static long knownHeaderEnd(BaseContent arrived, TreeEntry.File file) {
        try {
            return Safetensors.dataOffset(arrived::read, file);
        } catch (IOException e) {
            return file.bodyOffset() + Long.BYTES;
        }
    }

    /** Aligns all files, with the headers that have arrived. */
    public LocalBase align(BaseContent arrived) {
        Map<TensorKey, Safetensors.Tensor> tensors = formerTensors();
        Alignment.Builder alignment = new Alignment.Builder();
        for (EntryPair pair : pairs) {
            if (!(pair.next() instanceof TreeEntry.File next)) continue;
            TreeEntry.File former = pair.former() instanceof TreeEntry.File file ? file : renamed.formerOf(next);
            if (isWeights(next) && !skipsHeader(pair))
                alignTensors(next, Objects.requireNonNullElse(former, next).path(), arrived, tensors, alignment);
            if (former != null) alignFile(former, next, alignment);
        }
        return new LocalBase(base, alignment.build());
    }

    private Map<TensorKey, Safetensors.Tensor> formerTensors() {
        Map<TensorKey, Safetensors.Tensor> tensors = new HashMap<>();
        for (TreeEntry.File file : formerWeights) {
            for (Safetensors.Tensor tensor : Safetensors.tensorsOf(base::read, file)) {
                if (tensors.size() >= 2 * MAX_REMEMBERED) return tensors;
                tensors.put(new TensorKey(file.path().hashCode(), tensor.nameHash()), tensor);
                tensors.put(new TensorKey(ANY_FILE, tensor.nameHash()), tensor);
            }
        }
        return tensors;
    }

    private static void alignTensors(
            TreeEntry.File file,
            String formerPath,
            BaseContent arrived,
            Map<TensorKey, Safetensors.Tensor> formers,
            Alignment.Builder alignment) {
        for (Safetensors.Tensor tensor : Safetensors.tensorsOf(arrived::read, file)) {
            Safetensors.Tensor former = formers.get(new TensorKey(formerPath.hashCode(), tensor.nameHash()));
            if (former == null) former = formers.get(new TensorKey(ANY_FILE, tensor.nameHash()));
            if (former != null)
                alignment.add(tensor.offset(), Math.min(tensor.lengthBytes(), former.lengthBytes()), former.offset());
        }
    }

    private void alignFile(TreeEntry.File former, TreeEntry.File next, Alignment.Builder alignment) {
        if (former.sizeBytes() == next.sizeBytes()) {
            alignment.add(next.bodyOffset(), next.sizeBytes(), former.bodyOffset());
            return;
        }
        // Where each shift starts, by offset in the new file. Weights follow their header, so they align at their end.
        NavigableMap<Long, Long> shifts = new TreeMap<>();
        shifts.put(0L, isWeights(next) || next.path().endsWith(".gguf") ? former.sizeBytes() - next.sizeBytes() : 0);
        if (next.isLarge() && !isWeights(next)) {
            basePaths.apply(former).ifPresent(path -> shifts.putAll(pieces.shiftsOf(next, path)));
        }
        shifts.forEach((from, shift) -> {
            long to = Objects.requireNonNullElse(shifts.higherKey(from), next.sizeBytes());
            long start = Math.max(from, -shift);
            long end = Math.min(to, former.sizeBytes() - shift);
            alignment.add(next.bodyOffset() + start, end - start, former.bodyOffset() + start + shift);
        });
    }
}
