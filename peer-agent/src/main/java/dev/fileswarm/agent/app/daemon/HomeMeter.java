package dev.fileswarm.agent.app.daemon;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.history.HomeUsage;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Measures a home as {@code du} does, by kind of data. It only reads, so another process may be using the home. Thread-safe. */
@NullMarked
public final class HomeMeter {
    private static final int BLOCK_BYTES = 4_096;
    private static final long MIN_SPARSE_BYTES = 1 << 20;

    /** A walk that takes longer is not repeated for fifty times as long. */
    private static final long MAX_REPEATED_NANOS = Duration.ofMillis(200).toNanos();

    private final Path home;
    private final Map<Path, String> kindsByFolder = new HashMap<>();

    @GuardedBy("this")
    private Map<String, Long> last = Map.of();

    @GuardedBy("this")
    private long nextWalkNanos = System.nanoTime();

    public HomeMeter(Path home) {
        this.home = RealPaths.ofOrSame(home);
        name("history", StoreFile.HISTORY);
        name("originals", StoreFile.ORIGINALS);
        name(
                "indexes",
                StoreFile.PUBLIC_TREES,
                StoreFile.PRIVATE_TREES,
                StoreFile.WORKING_COPIES,
                StoreFile.INDEXES,
                StoreFile.MOUNTS);
        name("syncs", StoreFile.SYNCS);
        name(
                "caches",
                StoreFile.STREAMS,
                StoreFile.GATEWAY,
                StoreFile.MOUNT_CACHE,
                StoreFile.BUCKET_CACHE,
                StoreFile.TRANSIT);
        kindsByFolder.put(HomeFile.IMPORTS.in(this.home), "imports");
        kindsByFolder.put(HomeFile.LOGS.in(this.home), "logs");
    }

    private void name(String kind, StoreFile... folders) {
        for (StoreFile folder : folders) kindsByFolder.put(folder.in(HomeFile.STORE.in(home)), kind);
    }

    public synchronized HomeUsage measure(List<HomeUsage.Unprotected> unprotected) {
        long startNanos = System.nanoTime();
        if (startNanos - nextWalkNanos >= 0) {
            Map<String, Long> kinds = new HashMap<>();
            add(home, "other", kinds, new HashSet<>());
            Map<String, Long> sorted = new LinkedHashMap<>();
            kinds.entrySet().stream()
                    .filter(kind -> kind.getValue() > 0)
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .forEachOrdered(kind -> sorted.put(kind.getKey(), kind.getValue()));
            last = sorted;
            long costNanos = System.nanoTime() - startNanos;
            if (costNanos > MAX_REPEATED_NANOS) nextWalkNanos = startNanos + 50 * costNanos;
        }
        return new HomeUsage(last.values().stream().mapToLong(Long::longValue).sum(), last, unprotected);
    }

    /** A file with several names counts once. */
    private void add(Path path, String outerKind, Map<String, Long> kinds, Set<Long> linked) {
        try {
            FileStatus status = FileStatus.of(path, LinkOption.NOFOLLOW_LINKS);
            long sizeBytes = status.identity().sizeBytes();
            if (status.kind() == FileStatus.Kind.FOLDER) {
                String kind = kindOf(path, outerKind);
                // Many file systems keep a small folder in its inode.
                kinds.merge(kind, sizeBytes / BLOCK_BYTES * BLOCK_BYTES, Long::sum);
                try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                    for (Path child : children) add(child, kind, kinds, linked);
                }
            } else if (status.kind() == FileStatus.Kind.FILE
                    && (status.links() < 2 || linked.add(status.identity().inode()))) {
                // Opening a database would release this process's lock on it.
                if (sizeBytes >= MIN_SPARSE_BYTES && !path.toString().endsWith(".mv")) {
                    for (Map.Entry<Long, Long> hole :
                            Disk.current().holesOf(path, BLOCK_BYTES).entrySet())
                        sizeBytes -= hole.getValue() - hole.getKey();
                }
                kinds.merge(outerKind, DiskRoom.footprintOf(sizeBytes), Long::sum);
            }
        } catch (IOException | DirectoryIteratorException gone) {
            // The agent has just deleted it, or this account may not read it.
        }
    }

    /** The folder of a served version has its cache and its snapshot beside its indexes. */
    private String kindOf(Path folder, String outerKind) {
        if (!outerKind.equals("indexes")) return kindsByFolder.getOrDefault(folder, outerKind);
        if (folder.endsWith("snapshot")) return "snapshots";
        return folder.endsWith("cache") ? "caches" : outerKind;
    }
}
