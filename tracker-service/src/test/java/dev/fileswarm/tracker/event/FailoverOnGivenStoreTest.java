package dev.fileswarm.tracker.event;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.ReplicaSet;
import dev.fileswarm.tracker.RunningTracker;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A tracker on a replica set of MongoDB whose members die. */
@EnabledIfEnvironmentVariable(
        named = ReplicaSet.VARIABLE,
        matches = ".+",
        disabledReason = "no mongod is given to make a replica set of: export $(.ci/mongodb start)")
@Isolated("elections and leases go by the real clock")
@Timeout(600)
@Tag("slow")
@Tag("mongodb")
class FailoverOnGivenStoreTest {
    private static final int ROUNDS = 3 * ClusterTraffic.WRITERS;

    private final ReplicaSet store = new ReplicaSet();
    private RunningTracker tracker;

    @TempDir
    Path folder;

    private void start(String options) throws IOException {
        store.start(folder);
        tracker = RunningTracker.startOn(
                store.uri() + options, folder.resolve("tracker"), "--limits", ClusterTraffic.LIMITS);
    }

    @AfterEach
    void stop() {
        if (tracker != null) tracker.close();
        store.close();
    }

    @Test
    void a_primary_that_is_killed_and_one_that_hangs_lose_nothing_and_nobody_seems_to_leave() throws Exception {
        start("");
        try (ClusterTraffic traffic = new ClusterTraffic(tracker.url())) {
            traffic.awaitRounds(ROUNDS);
            ReplicaSet.Member first = store.primary();
            first.kill();
            traffic.awaitRounds(ROUNDS);
            first.start();
            store.awaitWhole();

            ReplicaSet.Member second = store.primary();
            second.freeze();
            traffic.awaitRounds(ROUNDS);
            second.thaw();
            traffic.awaitRounds(ROUNDS);

            traffic.assertUnharmed("after two elections");
        }
    }

    /** What a primary alone has is rolled back when the others elect one of their own, so a repeat must not take it for done. */
    @Test
    void what_the_primary_alone_has_is_neither_shown_nor_acknowledged_to_who_repeats_it() throws Exception {
        start("&retryWrites=false"); // else the driver's own second try would hide what the first was answered
        Api ann = TestPeer.registered(tracker.api(), "ann").api();
        TestPeer.registered(tracker.api(), "ben");
        TestPeer.registered(tracker.api(), "cid");
        String content = TestContents.ofChunks(1);
        offer(ann, "safe", content).is(200);
        ann.get("/api/v1/offers").is(200);
        Map<String, Callable<Api.Answer>> writeByCollection = Map.of(
                "offers", () -> offer(ann, "unsafe", content),
                "blocks", () -> ann.put("/api/v1/blocks/cid"),
                "senders", () -> ann.post("/api/v1/messages", body("id", "m1", "to", "ben", "text", "hello")));
        ReplicaSet.Member primary = store.primary();
        store.secondaries().forEach(ReplicaSet.Member::kill);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Api.Answer>> answers = new ArrayList<>();
            writeByCollection.forEach((collection, write) -> {
                long before = primary.count(collection);
                answers.add(threads.submit(write));
                await("the primary has one more of " + collection).until(() -> primary.count(collection) > before);
                answers.add(threads.submit(write));
            });
            String shown = ann.get("/api/v1/offers").is(200).response().body();

            for (Future<Api.Answer> answer : answers) answer.get().isProblem(503, "store-unavailable");
            assertThat(shown).contains("\"safe").doesNotContain("unsafe");
        }
    }

    private static Api.Answer offer(Api owner, String name, String content) {
        return owner.post("/api/v1/offers", body("offers", List.of(body("name", name, "content", content))));
    }
}
