package dev.fileswarm.agent.content.tree;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the files of an index by their ids, in 16 bytes of memory for each. It reads the index at the first search. Thread-safe. */
public final class FileIds {
    /** Room for the number of any file. */
    private static final int NUMBER_BITS = 23;

    private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;

    /** Each key is the start of a file's root, and then its number. The offsets are by number. */
    private static final class Table {
        final long[] sortedKeys;
        final long[] bodyOffsets;

        Table(TreeIndex index) {
            sortedKeys = new long[index.fileCount()];
            bodyOffsets = new long[index.fileCount()];
            for (TreeEntry.File file : index.files()) {
                sortedKeys[file.number()] = prefixOf(file.content()) | file.number();
                bodyOffsets[file.number()] = file.bodyOffset();
            }
            Arrays.sort(sortedKeys);
        }
    }

    private final TreeIndex index;

    @GuardedBy("this")
    private @Nullable Table table;

    public FileIds(TreeIndex index) {
        this.index = index;
    }

    /** Returns the first result that is present, among the non-empty files that have the id. */
    public <T> Optional<T> findFirst(ContentId id, Function<TreeEntry.File, Optional<T>> use) {
        Table known = table();
        long prefix = prefixOf(id);
        int found = Arrays.binarySearch(known.sortedKeys, prefix);
        for (int at = found < 0 ? -found - 1 : found; at < known.sortedKeys.length; at++) {
            if ((known.sortedKeys[at] & ~NUMBER_MASK) != prefix) break;
            for (TreeEntry.File file :
                    index.filesIn(known.bodyOffsets[(int) (known.sortedKeys[at] & NUMBER_MASK)], 1)) {
                Optional<T> result = file.content().equals(id) ? use.apply(file) : Optional.empty();
                if (result.isPresent()) return result;
            }
        }
        return Optional.empty();
    }

    private synchronized Table table() {
        if (table == null) table = new Table(index);
        return table;
    }

    private static long prefixOf(ContentId id) {
        return ByteBuffer.wrap(id.root().toBytes()).getLong() & ~NUMBER_MASK;
    }
}
