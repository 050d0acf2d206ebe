package dev.fileswarm.agent.swarm.serve;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps one inotify watch on each folder of a tree, and reports their events.
 *
 * <p>A watch stays with its folder wherever that is moved, and keeps reporting under the former path. So the watches of a path end when
 * it disappears, and a folder that appears gets new ones. After lost events, the whole tree is compared with its watches.
 *
 * <p>One thread at a time uses an instance. Any thread may close it.
 */
@NullMarked
final class InotifyWatches implements Closeable {
    private final Path root;
    private final Predicate<Path> isLeftOut;
    private final Consumer<Path> touched;
    private final WatchService service;
    private final NavigableMap<Path, WatchKey> keys = new TreeMap<>();
    private final Map<WatchKey, Path> folders = new HashMap<>();

    /** @param touched gets each changed path, or the root if events were lost */
    InotifyWatches(Path root, Predicate<Path> isLeftOut, Consumer<Path> touched) throws IOException {
        this.root = root;
        this.isLeftOut = isLeftOut;
        this.touched = touched;
        this.service = root.getFileSystem().newWatchService();
    }

    /** Watches every folder that the tree has now, and no other. */
    void watchAll() throws IOException {
        Set<WatchKey> stale = new HashSet<>(folders.keySet());
        FolderScan.walk(root, isLeftOut, folder -> watch(folder).ifPresent(stale::remove), (_, _) -> {});
        stale.forEach(this::cancel);
    }

    /** Reports events until this object is closed. It goes on after a failure, since the other folders are still watched. */
    void run(Consumer<Exception> onFailure) {
        while (true) {
            try {
                reportNextEvents(onFailure);
            } catch (InterruptedException | ClosedWatchServiceException e) {
                return;
            } catch (IOException | RuntimeException e) {
                onFailure.accept(e);
            }
        }
    }

    private void reportNextEvents(Consumer<Exception> onFailure) throws IOException, InterruptedException {
        List<WatchKey> signalled = new ArrayList<>();
        for (WatchKey key = service.take(); key != null; key = service.poll()) signalled.add(key);
        boolean hasOverflowed = false;
        for (WatchKey key : signalled) {
            for (WatchEvent<?> event : key.pollEvents()) {
                Path folder = folders.get(key);
                try {
                    if (event.kind().equals(StandardWatchEventKinds.OVERFLOW)) hasOverflowed = true;
                    else if (folder != null) report(event.kind(), folder.resolve((Path) event.context()));
                } catch (IOException | RuntimeException e) {
                    onFailure.accept(e);
                }
            }
            if (!key.reset()) cancel(key);
        }
        if (!hasOverflowed) return;
        try {
            watchAll();
        } finally {
            touched.accept(root);
        }
    }

    private void report(WatchEvent.Kind<?> kind, Path path) throws IOException {
        if (kind.equals(StandardWatchEventKinds.ENTRY_DELETE)) cancelWithin(path);
        if (isLeftOut.test(path)) return;
        if (!kind.equals(StandardWatchEventKinds.ENTRY_CREATE) || !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            touched.accept(path);
            return;
        }
        // A folder comes before its files, so that both ends of a rename are known at once.
        FolderScan.walk(
                path,
                isLeftOut,
                folder -> {
                    try {
                        watch(folder);
                    } finally {
                        touched.accept(folder);
                    }
                },
                (file, _) -> touched.accept(file));
    }

    /** Returns empty for a folder that has already been deleted, or is unreadable anyway. */
    private Optional<WatchKey> watch(Path folder) throws IOException {
        WatchKey key;
        try {
            key = folder.register(
                    service,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_DELETE,
                    StandardWatchEventKinds.ENTRY_MODIFY);
        } catch (NoSuchFileException | NotDirectoryException | AccessDeniedException e) {
            return Optional.empty();
        }
        // A renamed folder still has its key if the event of its new name comes first.
        Path formerPath = folders.put(key, folder);
        if (formerPath != null) keys.remove(formerPath);
        WatchKey formerKey = keys.put(folder, key);
        if (formerKey != null) cancel(formerKey);
        return Optional.of(key);
    }

    private void cancelWithin(Path path) {
        WatchKey own = keys.get(path);
        if (own != null) cancel(own);
        Path beforeChildren = path.resolve("\1"); // siblings such as "a b" sort between "a" and "a/deep"
        Map.Entry<Path, WatchKey> next;
        while ((next = keys.ceilingEntry(beforeChildren)) != null
                && next.getKey().startsWith(path)) cancel(next.getValue());
    }

    private void cancel(WatchKey key) {
        key.cancel();
        Path folder = folders.remove(key);
        if (folder != null) keys.remove(folder, key);
    }

    @Override
    public void close() throws IOException {
        service.close();
    }
}
