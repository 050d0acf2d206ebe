package dev.fileswarm.tracker.embedded;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoDriverInformation;
import com.mongodb.client.MongoClient;
import io.netty.channel.local.LocalAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store that speaks MongoDB's wire protocol and keeps everything it has answered for, through {@code kill
 * -9} and power loss, in a journal in its data folder.
 *
 * <p>A tracker's own store has no socket, and is reached by {@link #newClient}. A store on a loopback port needs the password in
 * {@link #connectionString()}. docs/internals/tracker.md lists what clients may use.
 */
public final class EmbeddedStore implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EmbeddedStore.class);

    private final StoreFolder folder;
    private final JournaledBackend backend = new JournaledBackend();
    private final Journal journal;
    private final Compactor compactor;
    private final StoreServer server;

    /** Null without a socket. */
    private final StoreLogin login;

    private final Thread compactorThread;
    private final CompletableFuture<IOException> ended = new CompletableFuture<>();
    private boolean closed;

    /** Opens the store of this folder for this process alone. */
    public static EmbeddedStore openInProcess(Path dataFolder) {
        return open(dataFolder, LocalAddress.ANY, new Disk(), StoreFolder.COMPACT_FROM_BYTES);
    }

    /**
     * Opens the store of this folder, which is made when it is missing.
     *
     * @param port 0 for a free one
     */
    public static EmbeddedStore open(Path dataFolder, int port) {
        return open(dataFolder, port, new Disk(), StoreFolder.COMPACT_FROM_BYTES);
    }

    static EmbeddedStore open(Path dataFolder, int port, Disk disk, long compactFromBytes) {
        return open(dataFolder, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), disk, compactFromBytes);
    }

    private static EmbeddedStore open(Path dataFolder, SocketAddress address, Disk disk, long compactFromBytes) {
        StoreFolder folder = StoreFolder.open(dataFolder, disk);
        try {
            return new EmbeddedStore(folder, address, disk, compactFromBytes);
        } catch (IOException e) {
            folder.close();
            throw new EmbeddedStoreException(
                    "cannot open the embedded store in %s: %s".formatted(dataFolder, e.getMessage()), e);
        } catch (RuntimeException | Error e) {
            folder.close();
            throw e;
        }
    }

    private EmbeddedStore(StoreFolder folder, SocketAddress address, Disk disk, long compactFromBytes)
            throws IOException {
        this.folder = folder;
        this.login = address instanceof InetSocketAddress ? new StoreLogin(folder.path()) : null;
        AtomicLong replayed = new AtomicLong();
        JournalFile file = folder.openJournal(effect -> {
            backend.replay(effect);
            replayed.incrementAndGet();
        });
        AtomicLong live = new AtomicLong();
        backend.describeTo(effect -> live.incrementAndGet());
        try {
            journal = new Journal(file, this::failed);
        } catch (IOException e) {
            file.close();
            throw e;
        }
        backend.reportTo(journal);
        CommandGate gate = new CommandGate(backend, journal);
        compactor = new Compactor(backend, gate, journal, disk, folder.newJournalPath());
        try {
            server = new StoreServer(
                    address,
                    backend,
                    () -> new StoreConnection(gate, journal, login == null ? null : login.new Session()));
        } catch (IOException e) {
            journal.close();
            if (!(address instanceof InetSocketAddress socket)) throw e;
            throw new EmbeddedStoreException(
                    "cannot listen on loopback port %d: %s; choose another port, or 0 for any free port"
                            .formatted(socket.getPort(), e.getCause().getMessage()),
                    e);
        }
        // A journal that is mostly about the present is big because there is much, and is left as it is.
        boolean mostlyPast = replayed.get() > 2 * live.get();
        // No journal is rewritten before a write, so a tracker that refuses the store leaves its file alone.
        long first = Math.max(compactFromBytes, mostlyPast ? journal.bytes() + 1 : 2 * journal.bytes());
        compactorThread = Thread.ofPlatform()
                .name("store-compactor")
                .daemon()
                .start(() -> compactWhenGrown(first, compactFromBytes));
        log.info(
                "The embedded store in {} keeps all data in memory; use MongoDB for more than about 100,000 files.",
                folder.path());
        try {
            if (server.address() instanceof InetSocketAddress socket) login.publish(socket.getPort());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** For a store in this process, the host is only a label in the driver's log and metrics. */
    public String connectionString() {
        return server.address() instanceof InetSocketAddress socket
                ? login.connectionString(socket.getPort())
                : "mongodb://embedded.invalid";
    }

    /** Creates a client of a store that {@link #openInProcess} has opened. */
    public MongoClient newClient(MongoClientSettings settings, MongoDriverInformation driver) {
        return InProcessTransport.newClient(server.address(), settings, driver);
    }

    /** Counts the writes to the collections of this name, whichever client made them. */
    public long changesOf(String collection) {
        return backend.changesOf(collection);
    }

    /** Answers what was asked before, makes all of it durable, and lets go of the folder. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        server.stopReading();
        journal.close();
        server.close();
        joinCompactor();
        folder.close();
        ended.complete(null);
    }

    /** Waits until the store is closed; throws when that was because the disk failed, or memory ran out. */
    public void awaitEnd() {
        IOException failure = ended.join();
        if (failure != null) {
            throw new EmbeddedStoreException(
                    ("the embedded store in %s stopped: %s; acknowledged writes are safe, so fix the disk or"
                                    + " add memory, and restart")
                            .formatted(folder.path(), failure.getMessage()),
                    failure);
        }
    }

    Journal journal() {
        return journal;
    }

    Compactor compactor() {
        return compactor;
    }

    /** On the journal's thread. */
    private void failed(IOException failure) {
        try {
            log.error(
                    "The embedded store in {} is stopping: cannot write its journal ({}).",
                    folder.path(),
                    failure,
                    failure);
            if (server != null) server.disconnectAll();
        } finally {
            ended.complete(failure); // for lack of memory nothing else may work
        }
    }

    private void compactWhenGrown(long first, long compactFromBytes) {
        long next = first;
        while (journal.awaitBytes(next)) {
            try {
                compactor.compact();
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                log.warn("Journal compaction failed, so the journal keeps growing: {}", e.toString());
            }
            next = Math.max(compactFromBytes, 2 * journal.bytes());
        }
    }

    private void joinCompactor() {
        boolean interrupted = false;
        while (compactorThread.isAlive()) {
            try {
                compactorThread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
