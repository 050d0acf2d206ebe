package dev.fileswarm.agent.swarm.serve;

import io.methvin.watcher.DirectoryChangeEvent;
import io.methvin.watcher.DirectoryChangeListener;
import io.methvin.watcher.DirectoryWatcher;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes the operating system's events for a folder to {@link TouchedPaths}, and reports when it cannot watch. */
@NullMarked
final class FolderEvents implements DirectoryChangeListener, Closeable {
    private final TouchedPaths touched;
    private final Consumer<Throwable> onFailure;
    private final ExecutorService thread;
    private @Nullable DirectoryWatcher watcher;

    private FolderEvents(Path folder, TouchedPaths touched, Consumer<Throwable> onFailure) {
        this.touched = touched;
        this.onFailure = onFailure;
        this.thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("folder-events " + folder).factory());
    }

    /**
     * Starts watching.
     *
     * @param onFailure called, now or later and on any thread, when a part of the folder cannot be watched
     */
    static FolderEvents start(Path folder, TouchedPaths touched, Consumer<Throwable> onFailure) {
        FolderEvents events = new FolderEvents(folder, touched, onFailure);
        try {
            events.watch(folder);
        } catch (IOException e) {
            onFailure.accept(e);
        }
        return events;
    }

    private void watch(Path folder) throws IOException {
        watcher = DirectoryWatcher.builder()
                .paths(List.of(folder))
                .fileHashing(false)
                // Watches are scarce, so hidden folders get none.
                .fileTreeVisitor((start, onFolder, _) -> FolderScan.walk(folder, start, onFolder::call, (_, _) -> {}))
                .listener(this)
                .build();
        CompletableFuture<Void> watching = watcher.watchAsync(thread);
        if (watching.isCompletedExceptionally()) {
            close(); // other programs of this user need the watches that were taken
            onFailure.accept(watching.exceptionNow());
        }
    }

    @Override
    public void onEvent(DirectoryChangeEvent event) {
        if (event.eventType() == DirectoryChangeEvent.EventType.OVERFLOW) touched.addAll();
        else touched.add(event.path());
    }

    /** A new subfolder could not be watched. That is harmless if it has already been deleted, or is unreadable anyway. */
    @Override
    public void onException(Exception failure) {
        boolean isHarmless = failure instanceof NoSuchFileException
                || failure instanceof NotDirectoryException
                || failure instanceof AccessDeniedException;
        if (!isHarmless && !touched.isClosed()) onFailure.accept(failure);
    }

    @Override
    public void close() throws IOException {
        thread.shutdownNow();
        if (watcher != null) watcher.close();
    }
}
