package dev.fileswarm.agent.cli.command.shell;

import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The names of files and peers of the network, for completion: read once at first, and again after something changed. */
final class NetworkNames implements LineCompletion.Known, AutoCloseable {
    private static final int MAX_FILES = 1_000;
    private static final long SHORTEST_PAUSE_MILLIS = 5_000;

    private final Invocation invocation;
    private final Semaphore changes = new Semaphore(1);
    private final Thread thread = Supervisor.unstarted("shell names", this::run);
    private volatile List<String> files = List.of();
    private volatile List<String> peers = List.of();

    /** @param invocation whose output nobody sees */
    NetworkNames(Invocation invocation) {
        this.invocation = invocation;
    }

    void start() {
        thread.start();
    }

    void changed() {
        changes.release();
    }

    @Override
    public List<String> fileNames() {
        return files;
    }

    @Override
    public List<String> peerNames() {
        return peers;
    }

    private void run() throws InterruptedException {
        while (true) {
            changes.acquire();
            changes.drainPermits();
            readAll();
            Thread.sleep(SHORTEST_PAUSE_MILLIS);
        }
    }

    private void readAll() {
        try (Invocation once = invocation.at(invocation.surroundings())) {
            files = once.member().lookups().offers(OfferFilter.ALL, MAX_FILES).rows().stream()
                    .map(FileRow::name)
                    .distinct()
                    .toList();
            peers = once.member().read(tracker -> tracker.peers(null, null, null, Page.MAX_LIMIT)).items().stream()
                    .map(PeerInfo::name)
                    .map(Object::toString)
                    .toList();
        } catch (IOException | CommandFailure e) {
            // the tracker is away or refuses: what was known must do
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
