package dev.fileswarm.tracker.peer.member;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.PeerDocument;
import dev.fileswarm.tracker.peer.PeerEvent;
import dev.fileswarm.tracker.peer.PeerStore;
import dev.fileswarm.tracker.peer.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.JsonNode;

/** Two trackers deregister a name at once, and the slower one goes on when somebody else has it. */
@Tag("slow")
@Tag("members")
class LateRemovalTest {
    private static TestTracker tracker;

    /** Holds the first deregistration up, before anything of the name is removed. */
    static class Delay {
        final AtomicReference<Runnable> meanwhile = new AtomicReference<>();

        @EventListener
        @Order(Ordered.HIGHEST_PRECEDENCE)
        void on(PeerEvent.Deregistered left) {
            Runnable once = meanwhile.getAndSet(null);
            if (once != null) once.run();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Delaying {
        @Bean
        Delay delay() {
            return new Delay();
        }
    }

    @BeforeAll
    static void start() {
        tracker = TestTracker.start(Map.of(), Delaying.class);
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @Test
    void what_the_names_next_owner_has_stays() {
        TestPeer ann = peer("ann");
        TestPeer ben = peer("ben");
        String former = TestContents.fresh(9);
        String content = TestContents.fresh(9);
        share(ann, former);
        TestPeer next = ann.withOtherKey();
        PeerDocument leaving =
                tracker.bean(PeerStore.class).find(new PeerName(ann.name())).orElseThrow();
        tracker.bean(Delay.class).meanwhile.set(() -> {
            tracker.bean(Removal.class).remove(leaving);
            tracker.clock().advance(Duration.ofMillis(1));
            next.register(42_000, 42_001).is(201);
            share(next, content);
            next.api().put("/api/v1/blocks/" + peer("cid").name()).is(201);
            ben.api()
                    .post("/api/v1/messages", body("to", next.name(), "text", "welcome"))
                    .is(201);
        });
        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);

        JsonNode found =
                tracker.api().get("/api/v1/contents/" + content).is(200).json();
        assertThat(found.path("offers").asInt()).isOne();
        assertThat(found.path("holders").asInt()).isOne();
        assertThat(next.api().get("/api/v1/blocks").is(200).json().path("items"))
                .hasSize(1);
        assertThat(next.api().get("/api/v1/messages").is(200).at("/items/0/text"))
                .isEqualTo("welcome");
        tracker.api().get("/api/v1/contents/" + former).isProblem(404, "content-not-found");
    }

    @Test
    void a_token_that_was_given_out_since_stays_good() {
        Tokens tokens = tracker.bean(Tokens.class);
        PeerName name = new PeerName(peer("ann").name());
        String former = tokens.issue(name, false).text();
        List<String> sessions = tokens.idsOf(name);
        String next = tokens.issue(name, false).text();
        tokens.endAll(name, sessions);
        assertThat(tokens.isValid(Tokens.sessionOf(former))).isFalse();
        assertThat(tokens.isValid(Tokens.sessionOf(next))).isTrue();
    }

    private static TestPeer peer(String start) {
        return TestPeer.registered(tracker.api(), TestPeer.freshName(start));
    }

    private static void share(TestPeer peer, String content) {
        peer.api()
                .post("/api/v1/offers", body("offers", List.of(body("content", content, "name", "a.txt"))))
                .is(200);
        Map<String, Object> all = body("content", content, "complete", true);
        peer.api()
                .post("/api/v1/announcements", body("epoch", 1, "sequence", 1, "announcements", List.of(all)))
                .is(200);
    }
}
