package dev.fileswarm.agent.sync.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * The record of a running sync, and its only writer. The commands that change or end a sync take their turns here, so the record in the
 * home is always that of the last one, and a record that was deleted stays deleted. Thread-safe.
 */
public final class SavedSync {
    private final SyncStore store;
    private final AtomicReference<SyncRecord> current;

    @GuardedBy("this")
    private SyncRecord stored;

    @GuardedBy("this")
    private boolean isEnded;

    @GuardedBy("this")
    private boolean isDeleted;

    /** @param record as the store has it */
    public SavedSync(SyncStore store, SyncRecord record) {
        this.store = store;
        this.current = new AtomicReference<>(record);
        this.stored = record;
    }

    public SyncRecord get() {
        return Objects.requireNonNull(current.get());
    }

    /** Creates the folder for the sync's table and checkpoints. */
    public Path home() throws IOException {
        return store.folderOf(get());
    }

    /** Changes the record in memory, until {@link #flush}. */
    public void note(UnaryOperator<SyncRecord> change) {
        current.updateAndGet(change);
    }

    /** Stores what was noted. After a failure, the next call tries again. */
    public synchronized void flush() {
        SyncRecord record = get();
        try {
            if (!isDeleted && !record.equals(stored)) store.save(record);
            stored = record;
        } catch (IOException e) {
            LoggerFactory.getLogger(SavedSync.class)
                    .warn("cannot store the sync of {}: {}", record.path(), e.toString());
        }
    }

    /** Stores a change, and then tells the listener, before any other command has its turn. Returns false if the sync has ended. */
    public synchronized boolean change(UnaryOperator<SyncRecord> change, Consumer<SyncRecord> listener)
            throws IOException {
        if (isEnded) return false;
        SyncRecord next = change.apply(get());
        if (!next.equals(stored)) store.save(next);
        stored = next;
        listener.accept(current.updateAndGet(change));
        return true;
    }

    /** The same for the record's deletion. The sync's folder in the home stays. */
    public synchronized boolean delete(Runnable listener) throws IOException {
        if (isEnded) return false;
        store.deleteRecord(get());
        isDeleted = true;
        seal(listener);
        return true;
    }

    /** Refuses all further commands, and tells the listener unless the sync has ended already. */
    public synchronized void seal(Runnable listener) {
        if (!isEnded) listener.run();
        isEnded = true;
    }
}
