package dev.fileswarm.agent.download.ondemand;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Guesses which small files of a version will be read next, from those that have been. A few reads fetch nothing else, and a guess
 * is at most fifty times as many files as were read. Thread-safe.
 */
final class Guesses {
    private static final int MIN_RUN_FILES = 8;
    private static final long MAX_RUN_BYTES = 8 << 20;
    private static final int MAX_RUN_FILES = 4_096;
    private static final int MIN_MISSES = 32;
    private static final int MAX_MISSES = 2_048;
    private static final int FILES_PER_MISS = 50;
    private static final int MAX_FOLDERS = 20_000;

    @GuardedBy("this")
    private final Map<String, Integer> missesByFolder = new HashMap<>();

    /** A run is a series of files that were read in the order of the index, as {@code tar} reads them. */
    @GuardedBy("this")
    private long runStart;

    @GuardedBy("this")
    private long runEnd;

    @GuardedBy("this")
    private int runFiles;

    /** Call this for each read of a file, large or small. */
    synchronized void noteRead(TreeEntry.File file) {
        if (file.bodyEnd() == runEnd) return;
        boolean isNext = file.bodyOffset() >= runEnd && file.bodyOffset() - runEnd < ChunkLayout.BLOCK_BYTES;
        if (!isNext) {
            runStart = file.bodyOffset();
            runFiles = 0;
        }
        runFiles++;
        runEnd = file.bodyEnd();
    }

    /** The small files from a missing one on that continue a run. They are as many bytes as the run has had. */
    List<TreeEntry.File> inRun(TreeIndex index, TreeEntry.File missing) {
        long bytes;
        synchronized (this) {
            if (runFiles < MIN_RUN_FILES || runEnd != missing.bodyEnd()) return List.of();
            long runBytes = runEnd - runStart;
            bytes = Math.min(Math.min(runBytes, MAX_RUN_BYTES), Math.ceilDiv(runBytes, runFiles) * MAX_RUN_FILES);
        }
        return index.filesIn(missing.bodyOffset(), bytes).stream()
                .filter(file -> !file.isLarge())
                .toList();
    }

    /** All small files of a missing one's folder, if many of them have been missing. */
    List<TreeEntry.File> inFolder(TreeIndex index, TreeEntry.File missing) {
        String folder = TreePaths.parent(missing.path());
        int misses = countMiss(folder);
        if (misses < MIN_MISSES || misses > MAX_MISSES || Integer.bitCount(misses) > 1) return List.of();
        List<TreeEntry> children =
                index.children(folder).limit((long) FILES_PER_MISS * misses + 1).toList();
        if (children.size() > FILES_PER_MISS * misses) return List.of();
        return children.stream()
                .flatMap(entry ->
                        entry instanceof TreeEntry.File file && !file.isLarge() ? Stream.of(file) : Stream.empty())
                .toList();
    }

    private synchronized int countMiss(String folder) {
        if (missesByFolder.size() > MAX_FOLDERS) missesByFolder.clear();
        return missesByFolder.merge(folder, 1, Integer::sum);
    }
}
