package dev.fileswarm.agent.gateway;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.gateway.cache.ContentReader;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.store.PrivateFiles;
import dev.fileswarm.agent.tree.TreeId;
import dev.fileswarm.agent.tree.TreeIndex;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the indexes of recently used trees open, each as a temporary file. An index is fetched and validated once. Thread-safe. */
final class OpenIndexes implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OpenIndexes.class);
    private static final int MAX_IDLE = 16;

    private final ContentReader reader;
    private final Path scratchFolder;

    /** Least recently used first. */
    @GuardedBy("this")
    private final LinkedHashMap<TreeId, Shared> open = new LinkedHashMap<>();

    OpenIndexes(ContentReader reader, Path scratchFolder) {
        this.reader = reader;
        this.scratchFolder = scratchFolder;
    }

    /** An index that stays open until the lease is closed. */
    record Lease(TreeIndex index, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    private record Loaded(Path file, TreeIndex index) {}

    /** The counter is changed under the lock of the table. */
    private static final class Shared {
        final FutureTask<Loaded> loading;
        int users;

        Shared(Callable<Loaded> load) {
            this.loading = new FutureTask<>(load);
        }
    }

    Lease lease(TreeId id) throws AgentException, IOException, InterruptedException {
        Shared shared = enter(id);
        try {
            shared.loading.run(); // returns at once unless this caller is the first
            return new Lease(shared.loading.get().index(), () -> leave(shared));
        } catch (InterruptedException e) {
            leave(shared);
            throw e;
        } catch (ExecutionException e) {
            forget(id, shared);
            if (e.getCause() instanceof AgentException failure) throw failure;
            if (e.getCause() instanceof IOException failure) throw failure;
            throw new IllegalStateException("cannot open " + id, e);
        }
    }

    private Loaded load(TreeId id) throws AgentException, IOException, InterruptedException {
        id.requireWithinLimits();
        PrivateFiles.createFolder(scratchFolder);
        Path file = Files.createTempFile(scratchFolder, "index", null);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            reader.copy(id.index(), 0, id.index().sizeBytes(), bytes -> {
                while (bytes.hasRemaining()) channel.write(bytes);
            });
            return new Loaded(file, TreeIndex.open(file));
        } catch (AgentException | IOException | InterruptedException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private synchronized Shared enter(TreeId id) {
        Shared shared = open.computeIfAbsent(id, _ -> new Shared(() -> load(id)));
        open.putLast(id, shared);
        shared.users++;
        return shared;
    }

    private synchronized void forget(TreeId id, Shared failed) {
        open.remove(id, failed);
    }

    private synchronized void leave(Shared shared) {
        shared.users--;
        closeIdle(MAX_IDLE);
    }

    @GuardedBy("this")
    private void closeIdle(int keep) {
        for (Iterator<Shared> oldestFirst = open.values().iterator(); open.size() > keep && oldestFirst.hasNext(); ) {
            Shared shared = oldestFirst.next();
            if (shared.users > 0 || shared.loading.state() != Future.State.SUCCESS) continue;
            oldestFirst.remove();
            Loaded loaded = shared.loading.resultNow();
            try {
                loaded.index().close();
                Files.deleteIfExists(loaded.file());
            } catch (IOException e) {
                log.warn("cannot delete {}: {}", loaded.file(), e.toString());
            }
        }
    }

    @Override
    public synchronized void close() {
        closeIdle(0);
    }
}
