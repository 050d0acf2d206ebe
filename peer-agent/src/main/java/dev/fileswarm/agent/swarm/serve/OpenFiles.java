package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps files open for a run of reads. A file is closed when its run ends, because it would keep its disk from being unmounted, and its
 * space from being freed. The longest unused files are also closed when there are too many. Thread-safe.
 */
public final class OpenFiles implements AutoCloseable {
    /** A pause of this length ends a run of reads. */
    public static final Duration IDLE_TIME = Duration.ofMillis(250);

    private static final Logger log = LoggerFactory.getLogger(OpenFiles.class);

    private final int maxOpen;
    private final Duration idleTime;

    /** Guarded by this. */
    private boolean isSweeping;

    /** Guarded by this; the longest unused first. */
    private final Map<Path, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Entry {
        private final SteadyFile file;
        private final FileIdentity identity;
        private int readers;
        private boolean isDropped;
        private boolean wasRead;

        Entry(SteadyFile file, FileIdentity identity) {
            this.file = file;
            this.identity = identity;
        }
    }

    /** @param maxOpen how many stay open; more are open only while that many are being read */
    public OpenFiles(int maxOpen, Duration idleTime) {
        this.maxOpen = maxOpen;
        this.idleTime = idleTime;
    }

    /** Fills the buffer from {@code offset} on. */
    void read(Path path, ByteBuffer into, long offset) throws IOException {
        read(path, null, into, offset);
    }

    /** Whether the file is open since a read that named this identity. */
    public synchronized boolean isOpen(Path path, FileIdentity identity) {
        Entry open = entries.get(path);
        return open != null && identity.equals(open.identity);
    }

    /** The same, but never through a descriptor that was opened for another identity, since that may be of a former file. */
    public void read(Path path, FileIdentity identity, ByteBuffer into, long offset) throws IOException {
        int start = into.position();
        try {
            readOnce(path, identity, into, offset);
        } catch (EOFException | NoSuchFileException e) {
            throw e;
        } catch (IOException e) { // where a disk was away, what was open before leads nowhere for ever
            drop(path);
            into.position(start);
            readOnce(path, identity, into, offset);
        }
    }

    private void readOnce(Path path, FileIdentity identity, ByteBuffer into, long offset) throws IOException {
        Entry entry = take(path, identity);
        try {
            entry.file.read(into, offset);
        } finally {
            giveBack(entry);
        }
    }

    private Entry take(Path path, FileIdentity identity) throws IOException {
        synchronized (this) {
            Entry open = entries.get(path);
            if (open != null && Objects.equals(identity, open.identity)) {
                open.readers++;
                return open;
            }
        }
        drop(path);
        Entry opened = new Entry(SteadyFile.openForReading(path), identity);
        opened.readers = 1;
        List<Entry> unused;
        synchronized (this) {
            // Where an open file would block its owner's save, none is kept.
            if (!Ability.REPLACING_OPEN_FILES.isAvailable() || entries.putIfAbsent(path, opened) != null)
                opened.isDropped = true; // this one is closed after its only reader
            unused = dropUnused();
            if (!isSweeping && !entries.isEmpty()) {
                isSweeping = true;
                // Closing a file on a network disk can block, which would take a processor from all virtual threads.
                Thread.ofPlatform().name("close idle files").daemon().start(this::sweep);
            }
        }
        close(unused);
        return opened;
    }

    /** Runs while any file is open. */
    private void sweep() {
        for (boolean hasOpenFiles = true; hasOpenFiles; ) {
            LockSupport.parkNanos(idleTime.toNanos());
            List<Entry> idle;
            synchronized (this) {
                idle = entries.values().stream()
                        .filter(entry -> entry.readers == 0 && !entry.wasRead)
                        .toList();
                entries.values().removeAll(idle);
                entries.values().forEach(entry -> entry.wasRead = false);
                hasOpenFiles = !entries.isEmpty();
                isSweeping = hasOpenFiles;
            }
            for (Entry entry : idle) {
                try {
                    entry.file.close();
                } catch (IOException e) {
                    log.debug("cannot close an idle file: {}", e.toString());
                }
            }
        }
    }

    private List<Entry> dropUnused() {
        List<Entry> unused = new ArrayList<>();
        Iterator<Entry> oldestFirst = entries.values().iterator();
        while (entries.size() > maxOpen && oldestFirst.hasNext()) {
            Entry entry = oldestFirst.next();
            if (entry.readers > 0) continue;
            oldestFirst.remove();
            entry.isDropped = true;
            unused.add(entry);
        }
        return unused;
    }

    private void giveBack(Entry entry) throws IOException {
        boolean isLast;
        synchronized (this) {
            entry.readers--;
            entry.wasRead = true;
            isLast = entry.isDropped && entry.readers == 0;
        }
        if (isLast) entry.file.close();
    }

    /** Opens the file anew at its next read, as it may be another one. */
    public void drop(Path path) throws IOException {
        Entry entry;
        synchronized (this) {
            entry = entries.remove(path);
            if (entry == null) return;
            entry.isDropped = true;
            if (entry.readers > 0) return;
        }
        entry.file.close();
    }

    synchronized int openCount() {
        return entries.size();
    }

    private static void close(List<Entry> unused) throws IOException {
        for (Entry entry : unused) entry.file.close();
    }

    /** Closes each file when its last read ends. A later read opens it again. */
    @Override
    public void close() throws IOException {
        List<Entry> all;
        synchronized (this) {
            all = new ArrayList<>(entries.values());
            entries.clear();
            all.forEach(entry -> entry.isDropped = true);
            all.removeIf(entry -> entry.readers > 0);
        }
        close(all);
    }
}
