package dev.fileswarm.tracker.peer;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.data.mongodb.core.query.Criteria.where;

import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;

/** What one tracker changes and another remembers otherwise: the peer is known to both when it happens. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("members")
class RememberedPeersTest {
    /** How often the first tracker has asked its store whose a token is, or who has blocked whom. */
    private static final LongAdder QUESTIONS = new LongAdder();

    private static final int MANY = 200;

    private TestTracker one;
    private TestTracker two;
    private TestPeer ann;
    private TestPeer ben;

    @Configuration(proxyBeanMethods = false)
    static class Counting {
        @Bean
        MongoClientSettingsBuilderCustomizer counting() {
            return settings -> settings.addCommandListener(new CommandListener() {
                @Override
                public void commandStarted(CommandStartedEvent event) {
                    if (!event.getCommandName().equals("find")) return;
                    String collection = event.getCommand().getString("find").getValue();
                    if (Set.of("tokens", "blocks").contains(collection)) QUESTIONS.increment();
                }
            });
        }
    }

    /** Nothing expires from this memory until a test advances it, so only the feed can make the tracker ask again. */
    @Configuration(proxyBeanMethods = false)
    static class StoppedMemory {
        private final AtomicLong nanos = new AtomicLong();

        @Bean
        @Primary
        PeerMemory stoppedMemory() {
            return new PeerMemory(nanos::incrementAndGet); // the memory orders changes and questions by their times
        }
    }

    TestTracker tracker() {
        return TestTracker.start(Map.of(), Counting.class);
    }

    @BeforeAll
    void start() {
        one = tracker();
        two = TestTracker.startOn(one.property("spring.mongodb.uri"), Map.of(), StoppedMemory.class);
    }

    @AfterAll
    void stop() {
        two.close();
        one.close();
    }

    @BeforeEach
    void both_know_ann_and_ben() {
        ann = TestPeer.registered(one.api(), TestPeer.freshName("ann"));
        ben = TestPeer.registered(two.api(), TestPeer.freshName("ben"));
        for (TestTracker tracker : new TestTracker[] {one, two})
            for (TestPeer peer : new TestPeer[] {ann, ben})
                assertThat(isOnline(tracker, ben, peer)).isTrue();
        heartbeat(one, ann).is(200);
        heartbeat(two, ann).is(200);
    }

    @Test
    void the_store_is_not_asked_at_each_request_who_calls() {
        long before = QUESTIONS.sum();
        for (int i = 0; i < MANY; i++) {
            heartbeat(one, ann).is(200);
            assertThat(isOnline(one, ben, ann)).isTrue();
        }
        // A request needs one or two; they are asked anew every few seconds, however many come.
        assertThat(QUESTIONS.sum() - before).isLessThan(MANY);
    }

    @Test
    void a_token_is_refused_at_once_where_it_ended_and_a_moment_later_elsewhere() {
        one.api().as(ann.token()).delete("/api/v1/sessions/current").is(204);
        heartbeat(one, ann).isProblem(401, "not-signed-in");
        assertThat(isOnline(one, ben, ann)).isFalse();
        await("the token is refused").until(() -> heartbeat(two, ann).status() == 401);
        await("ann is offline").until(() -> !isOnline(two, ben, ann));
    }

    @Test
    void so_is_whoever_is_banned_or_deregistered() {
        Api operator = one.api().as(one.operatorToken());
        operator.put("/api/v1/bans/" + ann.name()).is(204);
        operator.delete("/api/v1/peers/" + ben.name()).is(204);
        for (TestPeer peer : new TestPeer[] {ann, ben}) {
            heartbeat(one, peer).isProblem(401, "not-signed-in");
            await("the token is refused").until(() -> heartbeat(two, peer).status() == 401);
        }
    }

    @Test
    void a_token_is_refused_within_seconds_also_where_the_tracker_that_ended_it_told_nobody() {
        Query anns = Query.query(where("peer").is(ann.name()));
        one.bean(MongoOperations.class).updateMulti(anns, Update.update("endedAt", Instant.now()), "tokens");
        two.bean(StoppedMemory.class).nanos.addAndGet(PeerMemory.BELIEVED.toNanos());

        heartbeat(two, ann).isProblem(401, "not-signed-in");
    }

    @Test
    void blocks_and_messages_made_at_one_are_seen_at_the_other() {
        one.api().as(ann.token()).put("/api/v1/blocks/" + ben.name()).is(201);
        assertThat(isOnline(one, ben, ann)).isFalse();
        await("ann looks offline to ben").until(() -> !isOnline(two, ben, ann));
        assertThat(isOnline(two, ann, ann)).isTrue();
        one.api()
                .as(ann.token())
                .post("/api/v1/messages", body("to", ben.name(), "text", "hello"))
                .is(201);
        assertThat(waiting(one)).isOne();
        await("ben hears of the message").until(() -> waiting(two) == 1);
    }

    private int waiting(TestTracker tracker) {
        return heartbeat(tracker, ben).is(200).json().path("waitingMessages").asInt();
    }

    private static Api.Answer heartbeat(TestTracker tracker, TestPeer peer) {
        return tracker.api().as(peer.token()).post("/api/v1/peers/" + peer.name() + "/heartbeat", null);
    }

    private static boolean isOnline(TestTracker tracker, TestPeer reader, TestPeer peer) {
        return tracker.api()
                .as(reader.token())
                .get("/api/v1/peers/" + peer.name())
                .is(200)
                .json()
                .path("online")
                .asBoolean();
    }
}
