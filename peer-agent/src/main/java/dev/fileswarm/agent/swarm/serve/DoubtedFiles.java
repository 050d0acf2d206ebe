package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.swarm.library.FileCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads shared files again that may have changed, one at a time. Thread-safe.
 *
 * <p>Either a file was touched: its time of change is another. Or somebody says that its bytes are bad: it may have changed with
 * its size and time left as they were. Whoever says so may lie, so none is read again for that within ten minutes, or while
 * another is.
 */
final class DoubtedFiles {
    private static final Logger log = LoggerFactory.getLogger(DoubtedFiles.class);
    private static final long PAUSE_NANOS = Duration.ofMinutes(10).toNanos();
    private static final int MAX_REMEMBERED = 1_000;

    private final BiConsumer<SharedEntry, FileStamp> onSame;
    private final Consumer<SharedEntry> onChange;
    private final LongSupplier nanos;

    /** When somebody's word made each be read last; guarded by this, the longest ago first. */
    private final LinkedHashMap<SharedEntry, Long> doubtedNanos = new LinkedHashMap<>();

    /** What is to be read, the first of it now; while there is any, a thread reads. Guarded by this. */
    private final LinkedHashSet<SharedEntry> waiting = new LinkedHashSet<>();

    /**
     * @param onSame hears that a file has the bytes that it had, and its stamp now
     * @param onChange hears that it has others, or cannot be read
     */
    DoubtedFiles(BiConsumer<SharedEntry, FileStamp> onSame, Consumer<SharedEntry> onChange, LongSupplier nanos) {

        this.onSame = onSame;
        this.onChange = onChange;
        this.nanos = nanos;
    }

    /** Has a file read whose time of change is another than it was. */
    synchronized void touched(SharedEntry entry) {
        boolean isIdle = waiting.isEmpty();
        waiting.add(entry);
        if (isIdle) Thread.ofVirtual().name("read doubted files").start(this::readAll);
    }

    /** Has a file read that somebody calls bad, unless that was done lately. */
    synchronized void doubt(SharedEntry entry) {
        Long lastNanos = doubtedNanos.get(entry);
        if (!waiting.isEmpty() || (lastNanos != null && nanos.getAsLong() - lastNanos < PAUSE_NANOS)) return;
        doubtedNanos.remove(entry);
        doubtedNanos.put(entry, nanos.getAsLong());
        if (doubtedNanos.size() > MAX_REMEMBERED) doubtedNanos.pollFirstEntry();
        touched(entry);
    }

    private void readAll() {
        SharedEntry next;
        synchronized (this) {
            next = waiting.getFirst();
        }
        while (next != null) {
            SharedEntry entry = next;
            Supervisor.runOnce(() -> readOrWarn(entry));
            next = done(entry);
        }
    }

    private void readOrWarn(SharedEntry entry) {
        try {
            read(entry);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) { // a full disk: the file stays in doubt until it is looked at again
            log.warn("cannot record the new hash of {}: {}", entry.name(), e.toString());
        }
    }

    /** @return what to read next; null for nothing */
    private synchronized SharedEntry done(SharedEntry entry) {
        waiting.remove(entry);
        return waiting.isEmpty() ? null : waiting.getFirst();
    }

    private void read(SharedEntry entry) throws InterruptedException {
        Optional<FileStamp> same;
        try {
            same = FileCheck.rehash(entry.path(), entry.content());
        } catch (IOException e) {
            log.info("{} may have changed, and cannot be read: {}", entry.name(), e.getMessage());
            onChange.accept(entry);
            return;
        }
        if (same.isPresent()) {
            log.info("{} was rehashed and is unchanged", entry.name());
            onSame.accept(entry, same.get());
        } else {
            onChange.accept(entry);
        }
    }
}
