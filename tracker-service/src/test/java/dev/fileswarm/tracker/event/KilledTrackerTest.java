package dev.fileswarm.tracker.event;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.Inboxes;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestSize;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.startup.InProcessTracker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Trackers as real processes that are killed with {@code kill -9}. Those that survive run in the test's JVM. */
@Tag("slow")
@Tag("tracker")
@Order(1) // among the longest classes, so it starts first
class KilledTrackerTest {
    private static final int SENDERS = 4;

    @TempDir
    Path folder;

    @Test
    @Timeout(300)
    void two_trackers_on_one_store_tell_everybody_everything_though_one_of_them_is_killed() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(folder.resolve("store"), 0)) {
            String uri = store.connectionString() + "/fileswarm?serverSelectionTimeoutMS=30000";
            try (RunningTracker one = RunningTracker.startOn(uri, folder.resolve("one"));
                    TestTracker two =
                            TestTracker.startOn(uri, Map.of("spring.lifecycle.timeout-per-shutdown-phase", "10m"))) {
                tellEverything(one, two);
            }
        }
    }

    private static void tellEverything(RunningTracker one, TestTracker two) {
        TestPeer ann = TestPeer.registered(one.api(), "ann");
        TestPeer ben = TestPeer.registered(two.api(), "ben");
        EventClient anns = EventClient.open(one.url(), ann.token());
        EventClient bens = EventClient.open(two.url(), ben.token());
        List<String> heard = new ArrayList<>();
        send(two.api(), ben, "ann", "before");
        send(one.api(), ann, "ben", "before");
        anns.await("message", event -> true);
        bens.await("message", event -> true);
        // Acknowledged by the tracker that is killed at once: whether it told anybody or not, it is in the inbox.
        send(one.api(), ann, "ben", "last words");
        one.kill();
        heard.addAll(texts(anns));
        TestPeer cid = TestPeer.registered(two.api(), "cid");
        send(two.api(), cid, "ann", "while away");
        EventClient again = EventClient.open(two.url(), ann.token(), "", anns.lastId());
        again.await("message", event -> "while away".equals(event.text("text")));
        again.await("peer-online", event -> "cid".equals(event.text("name")));
        assertThat(again.all("resync")).isEmpty();
        heard.addAll(texts(again));
        assertThat(heard.stream().distinct()).containsExactly("before", "while away");
        assertThat(Inboxes.texts(two.api().as(ben.token()))).containsExactly("before", "last words");
        two.stop(); // it would wait for ten minutes, if it left the streams open
        again.awaitEnd("shutting-down");
        bens.awaitEnd("shutting-down");
        assertThat(texts(bens)).contains("before");
    }

    @Test
    @Timeout(1_200)
    void messages_that_were_acknowledged_survive_repeated_kills() throws Exception {
        killRepeatedly(12L, TestSize.of(2, 20));
    }

    private void killRepeatedly(long seed, int rounds) throws Exception {
        Random random = new Random(seed);
        Map<String, List<String>> acknowledged = new ConcurrentHashMap<>();
        TestPeer ann = null;
        List<TestPeer> senders = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            try (RunningTracker tracker = RunningTracker.start(folder)) {
                if (ann == null) {
                    ann = TestPeer.registered(tracker.api(), "ann");
                    for (int i = 0; i < SENDERS; i++) senders.add(TestPeer.registered(tracker.api(), "sender" + i));
                } else {
                    compare(tracker.api().as(ann.token()), senders, acknowledged, seed, round);
                }
                sendUntilKilled(tracker, senders, 10 + random.nextInt(60), round, acknowledged);
            }
        }
        try (InProcessTracker tracker = InProcessTracker.start(folder)) {
            compare(tracker.api().as(ann.token()), senders, acknowledged, seed, rounds);
        }
    }

    private static void sendUntilKilled(
            RunningTracker tracker,
            List<TestPeer> senders,
            int enough,
            int round,
            Map<String, List<String>> acknowledged)
            throws InterruptedException {
        CountDownLatch sent = new CountDownLatch(enough);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (TestPeer sender : senders) {
                List<String> mine = acknowledged.computeIfAbsent(sender.name(), name -> new ArrayList<>());
                Api api = tracker.api().as(sender.token());
                threads.submit(() -> {
                    for (int i = 0; i < 200; i++) {
                        String text = sender.name() + " " + round + " " + i;
                        if (api.post("/api/v1/messages", body("to", "ann", "text", text))
                                        .status()
                                != 201) return;
                        mine.add(text);
                        sent.countDown();
                    }
                });
            }
            sent.await();
            tracker.kill();
        }
    }

    /** All that was acknowledged is there, once, in each sender's order; at most what was under way besides. */
    private static void compare(
            Api ann, List<TestPeer> senders, Map<String, List<String>> acknowledged, long seed, int kills) {
        String place = "seed %d, after %d kills".formatted(seed, kills);
        List<String> inbox = Inboxes.texts(ann);
        assertThat(inbox).as(place).doesNotHaveDuplicates();
        for (TestPeer sender : senders) {
            List<String> from = inbox.stream()
                    .filter(text -> text.startsWith(sender.name() + " "))
                    .toList();
            assertThat(from).as(place).containsSubsequence(acknowledged.get(sender.name()));
        }
        JsonNode items = ann.get("/api/v1/messages?limit=1000").is(200).json().path("items");
        List<String> ids =
                items.valueStream().map(item -> item.path("id").asString()).toList();
        ann.post("/api/v1/messages/acknowledgements", body("ids", ids)).is(200);
        acknowledged.values().forEach(List::clear);
    }

    private static void send(Api through, TestPeer from, String to, String text) {
        through.as(from.token())
                .post("/api/v1/messages", body("to", to, "text", text))
                .is(201);
    }

    private static List<String> texts(EventClient client) {
        return client.all("message").stream().map(event -> event.text("text")).toList();
    }
}
