package dev.fileswarm.tracker.store;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestInvitation;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestSuccession;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.TestWriters;
import dev.fileswarm.tracker.mirror.MirrorRecordsTest;
import dev.fileswarm.tracker.search.PathSearchTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Has a tracker do all that it can do, and then the store explain each query that was seen. */
@Tag("slow")
@Tag("tracker")
class QueriesTest {
    @Configuration(proxyBeanMethods = false)
    static class Listening {
        @Bean
        SeenQueries seenQueries() {
            return new SeenQueries();
        }

        @Bean
        MongoClientSettingsBuilderCustomizer listening(SeenQueries seen) {
            return settings -> settings.addCommandListener(seen);
        }
    }

    TestTracker start() {
        return TestTracker.start(Map.of(), Listening.class);
    }

    /** The embedded store has indexes of texts alone, and looks through all for what comes behind a page, and for any page of peers. */
    void judge(Set<String> withoutIndex) {
        assertThat(withoutIndex)
                .map(shape -> shape.replace("{$ne: text}", "{$ne}"))
                .filteredOn(shape -> !shape.matches("find peers: .*, sort \\{_id: number}, limit, hint text"))
                .allMatch(shape -> !shape.contains("text") || shape.contains("_id: {$gt: text}"));
    }

    /** MongoDB may find an index not worth its while in a small collection. */
    void enlarge(MongoDatabase database) {}

    @Test
    void queries_go_through_an_index() {
        try (TestTracker tracker = start()) {
            doEverything(tracker);
            SeenQueries seen = tracker.bean(SeenQueries.class);
            String uri = tracker.property("spring.mongodb.uri");
            tracker.stop();
            try (MongoClient client = MongoClients.create(uri)) {
                MongoDatabase database = client.getDatabase(new ConnectionString(uri).getDatabase());
                enlarge(database);
                judge(seen.all().stream()
                        .filter(query -> !plan(database, query).isIndexed())
                        .map(SeenQueries::shape)
                        .collect(Collectors.toSet()));
            }
        }
    }

    static Plan plan(MongoDatabase database, BsonDocument query) {
        return Plan.of(database.runCommand(new BsonDocument("explain", query), BsonDocument.class));
    }

    private static void doEverything(TestTracker tracker) {
        Api strangers = tracker.api();
        Api operator = strangers.as(tracker.operatorToken());
        TestPeer ann = TestPeer.registered(strangers, "ann");
        TestPeer ben = TestPeer.registered(strangers, "ben");
        TestPeer cid = TestPeer.registered(strangers, "cid");
        strangers.post("/api/v1/peers", body("name", "dora")).is(201);
        String content = TestContents.ofChunks(10);
        for (TestPeer peer : List.of(ann, ben, cid)) {
            share(peer, content);
            share(peer, content);
            publish(peer);
        }
        rollOut(ann, List.of(ann, ben, cid));
        talk(ann, ben);
        read(ann, content);
        read(operator, content);
        operator.put("/api/v1/bans/cid").is(204);
        operator.put("/api/v1/bans/dora").is(204);
        operator.get("/api/v1/bans").is(200);
        operator.get("/api/v1/bans?limit=1&after="
                        + operator.get("/api/v1/bans?limit=1").text("next"))
                .is(200);
        operator.delete("/api/v1/bans/cid").is(204);
        sweep(tracker);
        leave(ann, ben, content);
        tracker.clock().advance(Duration.ofDays(2));
        sweep(tracker);
        sync(TestPeer.registered(strangers, "eve"));
        ben.signIn(42_000, 42_001).is(201);
        ben.api()
                .send("PUT", "/api/v1/sessions/current/writer-key", TestWriters.proof(ben, ann))
                .is(204);
        share(ben, content);
        talk(ben, TestPeer.registered(strangers, "fay"));
        replaceKey(tracker, TestPeer.registered(strangers, "gus"));
    }

    /** Leaves a report in the store. The earlier ones have gone with their artifact. */
    private static void sync(TestPeer owner) {
        TestVersion.of(owner, "notes", 1).publish().is(201);
        String members = "/api/v1/syncs/" + owner.name() + "/notes/latest";
        owner.api().delete(members).is(204);
        owner.api()
                .send("PUT", members, body("state", "current", "version", 1, "hasAll", true, "keepsAll", true))
                .is(204);
    }

    private static void replaceKey(TestTracker tracker, TestPeer owner) {
        Api operator = tracker.api().as(tracker.operatorToken());
        String secret = TestInvitation.create(tracker, "replaces", owner.name()).secret();
        String successions = "/api/v1/peers/" + owner.name() + "/successions";
        tracker.api()
                .post("/api/v1/succession-reviews", body("joinSecret", secret))
                .is(200);
        tracker.api()
                .post(successions, TestSuccession.request(secret, owner, owner.withOtherKey(), List.of()))
                .is(200);
        operator.get(successions).is(200);
    }

    private static void share(TestPeer peer, String content) {
        peer.api()
                .post("/api/v1/offers", body("offers", List.of(body("name", "big file.iso", "content", content))))
                .is(200);
        for (boolean full : List.of(false, true))
            peer.api()
                    .post(
                            "/api/v1/announcements",
                            body(
                                    "epoch",
                                    System.currentTimeMillis(),
                                    "sequence",
                                    1,
                                    "full",
                                    full,
                                    "announcements",
                                    List.of(body("content", content, "complete", true))))
                    .is(200);
        peer.api().post("/api/v1/peers/" + peer.name() + "/heartbeat", null).is(200);
        peer.api()
                .patch("/api/v1/peers/" + peer.name(), body("tcpPort", 42_000, "udpPort", 42_001))
                .is(200);
    }

    private static void publish(TestPeer peer) {
        peer.api()
                .post(MirrorRecordsTest.PATH, MirrorRecordsTest.request(peer, "file", "oid", 1))
                .is(204);
        peer.api().get(MirrorRecordsTest.PATH).is(200);
        TestVersion.of(peer, "big model", 1).publish().is(201);
        TestVersion second = TestVersion.of(peer, "big model", 2);
        second.publish().is(201);
        PathSearchTest.putListing(second, "a/b").is(204);
        for (String route : List.of("paths?q=b", "paths/" + peer.name() + "/big%20model", "missing-listings"))
            peer.api().get("/api/v1/" + route).is(200);
        second.publish().is(200);
        second.moveTag("stable", 3).is(200);
        peer.api().delete(second.path() + "/tags/latest").is(204);
        peer.api().get(second.path() + "/tags").is(200);
        TestVersion.of(peer, "big model", 4).publish().is(201);
        peer.api().delete(second.path() + "/versions/4?untag=true").is(204);
        TestVersion removed = TestVersion.of(peer, "removed", 1);
        removed.publish().is(201);
        peer.api().delete(removed.path()).is(204);
    }

    private static void rollOut(TestPeer owner, List<TestPeer> subscribers) {
        for (TestPeer peer : subscribers)
            TestRollout.subscribe(peer, "ann/site:latest", "ben/*:stable").is(204);
        for (TestPeer peer : subscribers) {
            String writers = TestVersion.path(peer.name(), "site") + "/writers";
            peer.api()
                    .send("PUT", writers, TestWriters.request(peer, peer, "site", 1, List.of()))
                    .is(200);
            peer.api().get(writers).is(200);

            for (String group : List.of("@gpu", "@lab"))
                peer.api()
                        .put(TestVersion.path(peer.name(), "private") + "/readers/" + group)
                        .is(200);
        }
        TestRollout.start(subscribers.getLast(), "site", 1, Map.of());
        TestRollout rollout = TestRollout.start(owner, "site", 1, Map.of("together", "true"));
        for (TestPeer peer : subscribers) {
            rollout.report(peer, "downloading");
            TestRollout.send(
                            peer.api(),
                            List.of(rollout.item("live", "owner", "ben", "name", "big model", "tag", "stable")))
                    .is(204);
            peer.api().get("/api/v1/assignments").is(200);
            String members = "/api/v1/syncs/ann/site/latest";
            peer.api()
                    .send("PUT", members, body("state", "current", "version", 1, "hasAll", true, "keepsAll", true))
                    .is(204);
            peer.api().get(members).is(200);
        }
        rollout.retry(owner.api()).is(200);
        for (TestPeer peer : List.of(owner, subscribers.getLast())) {
            peer.api()
                    .send(
                            "PUT",
                            "/api/v1/subscriptions",
                            body(
                                    "items",
                                    List.of(body("owner", "ann", "name", "site", "tag", "latest")),
                                    "archives",
                                    List.of(body("owner", "ann"))))
                    .is(204);
            peer.api()
                    .send("PUT", "/api/v1/archives/ann/site", body("versions", List.of()))
                    .is(204);
        }
        owner.api().get("/api/v1/archives/ann/site").is(200);
        TestRollout.subscribe(owner, "ann/site:latest").is(204);
    }

    private static void talk(TestPeer one, TestPeer other) {
        one.api()
                .post("/api/v1/messages", body("id", "m1", "to", other.name(), "text", "hello"))
                .is(201);
        one.api()
                .post("/api/v1/messages", body("id", "m1", "to", other.name(), "text", "hello"))
                .is(200);
        one.api().post("/api/v1/broadcasts", body("text", "hello")).is(201);
        one.api().post("/api/v1/introductions", body("peer", other.name()));
        other.api().put("/api/v1/blocks/" + one.name());
        other.api().put("/api/v1/blocks/" + one.name());
        other.api().get("/api/v1/blocks").is(200);
        other.api().get("/api/v1/blocks?limit=1").is(200);
        Api.Answer messages = other.api().get("/api/v1/messages?limit=1").is(200);
        other.api()
                .get("/api/v1/messages?limit=1&after=" + messages.text("next"))
                .is(200);
        other.api()
                .post(
                        "/api/v1/messages/acknowledgements",
                        body(
                                "ids",
                                List.of(messages.json()
                                        .path("items")
                                        .get(0)
                                        .path("id")
                                        .asString())))
                .is(200);
    }

    private static void read(TestPeer peer, String content) {
        read(peer.api(), content);
    }

    private static void read(Api api, String content) {
        for (String list : List.of(
                "/api/v1/peers?limit=1",
                "/api/v1/peers?limit=1&online=true",
                "/api/v1/peers?limit=1&online=false",
                "/api/v1/peers?limit=1&since=60",
                "/api/v1/peers?limit=1&online=true&since=60",
                "/api/v1/offers?limit=1",
                "/api/v1/offers?limit=1&online=true",
                "/api/v1/offers?limit=1&q=big",
                "/api/v1/offers?limit=1&q=big%20fi",
                "/api/v1/offers?limit=1&name=big%20file.iso",
                "/api/v1/offers?limit=1&owner=ann",
                "/api/v1/offers?limit=1&minSize=1",
                "/api/v1/offers?limit=1&maxSize=100",
                "/api/v1/offers?limit=1&owner=ann&q=big&minSize=1&maxSize=100",
                "/api/v1/artifacts?limit=1",
                "/api/v1/artifacts?limit=1&q=big%20mo",
                "/api/v1/artifacts?limit=1&name=big%20model",
                "/api/v1/artifacts?limit=1&owner=ann",
                "/api/v1/artifacts/ann/big%20model/versions?limit=1",
                "/api/v1/subscriptions?limit=1",
                "/api/v1/subscriptions?limit=1&owner=ann",
                "/api/v1/subscriptions?limit=1&peer=ben",
                "/api/v1/rollouts?limit=1",
                "/api/v1/rollouts?limit=1&owner=ann",
                "/api/v1/rollouts?limit=1&name=site",
                "/api/v1/rollouts/ann/site/latest/subscribers?limit=1",
                "/api/v1/contents?limit=1",
                "/api/v1/contents?limit=1&prefix=" + content.substring(0, 8))) {
            String next = api.get(list).is(200).text("next");
            if (next != null) api.get(list + "&after=" + next).is(200);
        }
        api.get("/api/v1/peers/ann").is(200);
        api.get("/api/v1/contents/" + content).is(200);
        api.get("/api/v1/contents/" + content + "/holders").is(200);
        api.get("/api/v1/contents/" + content + "/holders?chunks=1,2&limit=1").is(200);
    }

    private static void leave(TestPeer ann, TestPeer ben, String content) {
        ben.api().delete("/api/v1/blocks/ann").is(204);
        ben.api()
                .delete("/api/v1/offers?content=" + content + "&name=big%20file.iso")
                .is(204);
        ben.api().delete("/api/v1/sessions/current").is(204);
        ann.api().delete("/api/v1/peers/ann").is(204);
    }

    /** All that the tracker does by itself from time to time. */
    private static void sweep(TestTracker tracker) {
        tracker.bean(ScheduledTaskHolder.class)
                .getScheduledTasks()
                .forEach(task -> task.getTask().getRunnable().run());
    }
}
