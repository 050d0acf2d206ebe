package dev.fileswarm.tracker.event;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestSize;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two trackers on one store, one of which is killed again and again, and clients that change between them all the time, each
 * going on after the last event that it has. Only a tracker that will be killed is a process.
 */
@Tag("slow")
@Tag("tracker")
@Order(1) // among the longest classes, so it starts first
class RestlessClientsTest {
    private static final int CLIENTS = 12;
    private static final int KILLS = TestSize.of(2, 6);
    private static final int MESSAGES_A_ROUND = 8;
    private static final long SEED = 20261120;

    @TempDir
    Path folder;

    private String store;
    private TestTracker steady;

    /** Incomplete while the successor of a killed tracker starts. A client that has chosen it waits. */
    private volatile CompletableFuture<URI> other = new CompletableFuture<>();

    private volatile boolean isOver;

    @Test
    @Timeout(900)
    void every_client_hears_every_event_across_reconnects_and_a_tracker_that_is_killed() throws Exception {
        try (EmbeddedStore opened = EmbeddedStore.open(folder.resolve("store"), 0)) {
            store = opened.connectionString() + "/fileswarm?serverSelectionTimeoutMS=30000";
            try (TestTracker started = TestTracker.startOn(store, Map.of())) {
                steady = started;
                restless();
            }
        }
    }

    private void restless() {
        TestPeer speaker = TestPeer.registered(steady.api(), "speaker");
        List<Restless> clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> new Restless(TestPeer.registered(steady.api(), "p" + i), i))
                .toList();
        Set<String> said = new TreeSet<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            clients.forEach(client -> threads.submit(client::listen));
            try {
                speakAndKill(speaker, clients, said);
            } finally {
                isOver = true;
                other.cancel(false);
            }
        }
        assertThat(clients).allSatisfy(client -> {
            assertThat(client.resyncs)
                    .as("seed %d, client %s", SEED, client.peer.name())
                    .isEmpty();
            assertThat(client.openings.get()).isGreaterThan(KILLS);
        });
        System.out.printf(
                "%d clients heard %d events each over %d streams and %d kills%n",
                CLIENTS,
                said.size(),
                clients.stream().mapToInt(client -> client.openings.get()).sum(),
                KILLS);
    }

    private void speakAndKill(TestPeer speaker, List<Restless> clients, Set<String> said) {
        for (int round = 0; round < KILLS; round++) {
            try (RunningTracker killed = RunningTracker.startOn(
                    store, folder.resolve("killed"), "--limits", "requests-per-address=10000000")) {
                other.complete(killed.url());
                said.addAll(speak(speaker, clients, round));
                killed.kill();
                other = new CompletableFuture<>();
            }
        }
        try (TestTracker last = steady.another(Map.of())) {
            other.complete(last.url());
            said.addAll(speak(speaker, clients, KILLS));
            for (Restless client : clients) await(client.missing(said)).until(() -> client.heard.containsAll(said));
            isOver = true;
        }
    }

    /** Waits until each client has opened a new stream, and returns what each has to hear of this round. */
    private List<String> speak(TestPeer speaker, List<Restless> clients, int round) {
        for (Restless client : clients) {
            int before = client.openings.get();
            await(client.peer.name() + " listening").until(() -> client.openings.get() > before);
        }
        List<String> said = new ArrayList<>();
        for (int i = 0; i < MESSAGES_A_ROUND; i++) {
            String text = "round %d message %d".formatted(round, i);
            for (Restless client : clients)
                speaker.api()
                        .post("/api/v1/messages", body("to", client.peer.name(), "text", text))
                        .is(201);
            said.add(text);
        }
        said.add(TestPeer.registered(steady.api(), "newcomer" + round).name());
        return said;
    }

    /** A client that goes to the other tracker after a few events or moments, and at once when its own is dead. */
    private final class Restless {
        private final TestPeer peer;
        private final Random random;
        private final Set<String> heard = new ConcurrentSkipListSet<>();
        private final List<String> resyncs = new ArrayList<>();
        private final AtomicInteger openings = new AtomicInteger();

        private Restless(TestPeer peer, int number) {
            this.peer = peer;
            this.random = new Random(SEED + number);
        }

        private String missing(Set<String> said) {
            return peer.name() + " hearing of "
                    + said.stream().filter(text -> !heard.contains(text)).collect(Collectors.joining(", "));
        }

        private void listen() {
            String lastId = null;
            while (!isOver) {
                try (EventClient stream = EventClient.open(
                        random.nextBoolean() ? steady.url() : other.join(), peer.token(), "", lastId)) {
                    openings.incrementAndGet();
                    int enough = 1 + random.nextInt(20);
                    long endNanos = System.nanoTime() + 50_000_000L * (1 + random.nextInt(30));
                    await("enough of it")
                            .until(() -> isOver
                                    || stream.hasEnded()
                                    || stream.events().size() > enough
                                    || System.nanoTime() > endNanos);
                    lastId = take(stream, lastId);
                } catch (RuntimeException | AssertionError e) {
                    // That tracker is dead: the next one may not be.
                }
            }
        }

        /** @return the id to go on after: that of the last event taken, so that what comes later is told again */
        private String take(EventClient stream, String before) {
            String last = before;
            for (EventClient.Event event : List.copyOf(stream.events())) {
                if (event.id() != null) last = event.id();
                switch (event.name()) {
                    case "message" -> heard.add(event.text("text"));
                    case "peer-online" -> heard.add(event.text("name"));
                    case "resync" -> resyncs.add(event.text("reason"));
                    default -> {}
                }
            }
            return last;
        }
    }
}
