package dev.fileswarm.tracker.event;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.GivenStore;
import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.Relay;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three trackers as processes of their own, on one store, behind a balancer. */
@OnGivenStore
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManyTrackersOnGivenStoreTest {
    private static final long SEED = Long.getLong("kill.seed", 20_261_120);
    private static final int KILLS = Integer.getInteger("kill.rounds", 2);
    private static final int MOST_ROUNDS_BEFORE_A_KILL = 12;
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    private final List<RunningTracker> trackers = new ArrayList<>();
    private GivenStore store;
    private Relay toStore;
    private Relay balancer;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        store = GivenStore.fresh();
        toStore = Relay.to(List.of(store.address()));
        try (ExecutorService starting = Executors.newCachedThreadPool()) {
            List<Future<RunningTracker>> started = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                String name = "tracker-" + i;
                started.add(starting.submit(() -> tracker(name)));
            }
            for (Future<RunningTracker> one : started) trackers.add(one.get());
        }
        balancer = Relay.to(
                trackers.stream().map(ManyTrackersOnGivenStoreTest::address).toList());
    }

    @AfterAll
    void stop() {
        trackers.forEach(RunningTracker::close);
        if (balancer != null) balancer.close();
        if (toStore != null) toStore.close();
        if (store != null) store.close();
    }

    @Test
    @Order(1) // before the outage, from which the trackers recover one by one
    @Timeout(1_800)
    void a_peer_registers_at_one_announces_at_another_and_listens_at_a_third() {
        Api one = trackers.get(0).api();
        Api two = trackers.get(1).api();
        Api three = trackers.get(2).api();
        TestPeer ann = TestPeer.registered(one, "ann");
        TestPeer ben = TestPeer.registered(two, "ben");
        String content = TestContents.ofChunks(10);
        try (EventClient bens = EventClient.open(trackers.get(2).url(), ben.token())) {
            two.as(ann.token())
                    .post(
                            "/api/v1/announcements",
                            body(
                                    "epoch",
                                    1,
                                    "sequence",
                                    1,
                                    "announcements",
                                    List.of(body("content", content, "complete", true))))
                    .is(200);
            String holders = "/api/v1/contents/" + content + "/holders";
            assertThat(three.as(ben.token()).get(holders).is(200).at("/holders/0/name"))
                    .isEqualTo("ann");
            one.as(ann.token())
                    .post("/api/v1/messages", body("to", "ben", "text", "hello"))
                    .is(201);
            bens.await("message", event -> "hello".equals(event.text("text")));
            TestPeer.registered(one, "cid");
            bens.await("peer-online", event -> "cid".equals(event.text("name")));
            two.as(ann.token()).delete("/api/v1/sessions/current").is(204);
            await("the token is refused elsewhere, too")
                    .until(() -> one.as(ann.token()).get("/api/v1/messages").status() == 401);
            bens.await("peer-offline", event -> "ann".equals(event.text("name")));
        }
    }

    @Test
    @Timeout(1_800)
    void kills_of_any_tracker_and_an_outage_of_the_store_lose_nothing_and_nobody_seems_to_leave() throws Exception {
        Random random = new Random(SEED);
        try (ClusterTraffic traffic = new ClusterTraffic(URI.create("http://127.0.0.1:" + balancer.port()))) {
            for (int kill = 0; kill < KILLS; kill++) {
                traffic.awaitRounds(1 + random.nextInt(MOST_ROUNDS_BEFORE_A_KILL));
                killAndStartAgain(random.nextInt(trackers.size()));
            }
            traffic.awaitRounds(ClusterTraffic.WRITERS);
            takeTheStoreAway(traffic.receiver().api());
            traffic.awaitRounds(2 * ClusterTraffic.WRITERS);
            traffic.assertUnharmed("seed " + SEED);
        }
    }

    private void killAndStartAgain(int victim) {
        RunningTracker old = trackers.get(victim);
        old.kill();
        RunningTracker next = tracker("tracker-" + victim);
        trackers.set(victim, next);
        balancer.replace(address(old), address(next));
    }

    /** As long as it is away, whoever needs it is told so, and when to come again. */
    private void takeTheStoreAway(Api ann) {
        toStore.cut();
        long end = System.nanoTime() + OUTAGE.toNanos();
        int told = 0;
        while (System.nanoTime() < end) {
            Api.Answer answer = ann.get("/api/v1/messages").isProblem(503, "store-unavailable");
            assertThat(Integer.parseInt(answer.header("Retry-After"))).isPositive();
            told++;
        }
        toStore.mend();
        assertThat(told).isPositive();
        await("the store is back").until(() -> ann.get("/api/v1/messages").status() == 200);
    }

    private RunningTracker tracker(String name) {
        return RunningTracker.startOn(
                store.uriAt("127.0.0.1:" + toStore.port()), folder.resolve(name), "--limits", ClusterTraffic.LIMITS);
    }

    private static InetSocketAddress address(RunningTracker tracker) {
        return new InetSocketAddress(tracker.url().getHost(), tracker.url().getPort());
    }
}
