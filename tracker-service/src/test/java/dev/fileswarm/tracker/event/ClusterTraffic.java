package dev.fileswarm.tracker.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.Inboxes;
import dev.fileswarm.tracker.TestPeer;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Peers that write all the time, and one that listens to them, while a test does harm to trackers or their store. */
final class ClusterTraffic implements AutoCloseable {
    static final int WRITERS = 3;

    /** For a tracker's {@code --limits}: all of this comes from one address. */
    static final String LIMITS = "sign-ins-per-address=1000000,messages-per-sender=1000000,"
            + "requests-per-address=1000000,body-bytes-per-address=1000000000";

    private final Api trackers;
    private final TestPeer receiver;
    private final Listener listener;
    private final Set<String> strange = ConcurrentHashMap.newKeySet();
    private final List<ClusterWriter> writers = new ArrayList<>();
    private final List<Future<?>> writing = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore rounds = new Semaphore(0);

    /** Each round leaves a message in an inbox that takes a thousand. Beyond half of that, little more is written than is waited for. */
    private final Semaphore allowedRounds = new Semaphore(500);

    ClusterTraffic(URI url) {
        trackers = new Api(url);
        receiver = TestPeer.registered(trackers, "receiver");
        for (int i = 0; i < WRITERS; i++)
            writers.add(new ClusterWriter(trackers, "writer-" + i, receiver.name(), strange));
        listener = Listener.start(receiver, url);
        for (ClusterWriter writer : writers) writing.add(threads.submit(() -> writer.write(() -> roundDone(writer))));
    }

    /** A writer that has to wait stays online: on a busy machine a tracker takes longer to start than a lease lasts. */
    private void roundDone(ClusterWriter writer) {
        rounds.release();
        try {
            while (!allowedRounds.tryAcquire(1, TimeUnit.SECONDS)) writer.renewLease();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it is closed, and the writers are ended
        }
    }

    private void endWriting() {
        writers.forEach(ClusterWriter::end);
        allowedRounds.release(WRITERS);
    }

    /** The one that all messages are for. */
    TestPeer receiver() {
        return receiver;
    }

    /** Waits until so many more rounds of writes were acknowledged. */
    void awaitRounds(int count) throws InterruptedException {
        rounds.drainPermits();
        allowedRounds.release(count + 2 * WRITERS); // so that writes are under way when the harm is done
        assertThat(rounds.tryAcquire(count, 2, TimeUnit.MINUTES))
                .as("%d rounds of writes; strange answers: %s", count, strange)
                .isTrue();
    }

    /** Ends the writing. All that was acknowledged is there and was heard of, no error was a fault, and nobody seemed to leave. */
    void assertUnharmed(String place) throws InterruptedException, ExecutionException {
        endWriting();
        for (Future<?> one : writing) one.get();
        assertThat(strange).as(place).isEmpty();
        List<String> inbox = Inboxes.texts(receiver.api());
        writers.forEach(writer -> writer.compare(inbox, trackers, place));
        listener.awaitMessages(inbox);
        assertThat(listener.left()).as("%s: who seemed to leave", place).noneMatch(name -> name.startsWith("writer-"));
    }

    @Override
    public void close() {
        endWriting();
        listener.close();
        threads.shutdownNow();
        threads.close();
    }
}
