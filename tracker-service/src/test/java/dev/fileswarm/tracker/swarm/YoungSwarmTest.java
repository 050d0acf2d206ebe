package dev.fileswarm.tracker.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.Membership;
import dev.fileswarm.tracker.shared.ChunkMap;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;

/** Thousands who hold one chunk each, and one who holds them all. */
@Tag("slow")
@Tag("offers")
class YoungSwarmTest {
    private static final int OTHERS = 4_000;

    /** How often this test's tracker has asked its store for holdings. */
    private static final LongAdder QUESTIONS = new LongAdder();

    @Configuration(proxyBeanMethods = false)
    static class Counting {
        @Bean
        MongoClientSettingsBuilderCustomizer counting() {
            return settings -> settings.addCommandListener(new CommandListener() {
                @Override
                public void commandStarted(CommandStartedEvent event) {
                    boolean isForHoldings = event.getCommandName().equals("find")
                            && event.getCommand().getString("find").getValue().equals(HoldingStore.HOLDINGS);
                    if (isForHoldings) QUESTIONS.increment();
                }
            });
        }
    }

    @Test
    void the_one_complete_holder_is_looked_for_once() {
        try (TestTracker tracker = TestTracker.start(Map.of(), Counting.class)) {
            String content = TestContents.ofChunks(20);
            tracker.bean(HoldingStore.class)
                    .insertAll(IntStream.range(0, OTHERS)
                            .mapToObj(i -> holding(content, "other-" + i))
                            .toList());
            TestPeer seed = TestPeer.registered(tracker.api(), TestPeer.freshName("seed"));
            SwarmTest.announce(seed, SwarmTest.request(1, 1, SwarmTest.complete(content)))
                    .is(200);

            questionsToFind(seed, content, tracker);
            // Without a memory each would look at ten pages of holders on average before it comes upon the seed.
            for (int i = 0; i < 8; i++)
                assertThat(questionsToFind(seed, content, tracker)).isLessThanOrEqualTo(8);
        }
    }

    private static long questionsToFind(TestPeer seed, String content, TestTracker tracker) {
        // on a busy machine this takes longer than a lease lasts
        seed.api().post("/api/v1/peers/" + seed.name() + "/heartbeat", Map.of()).is(200);
        long before = QUESTIONS.sum();
        JsonNode found = tracker.api()
                .get("/api/v1/contents/" + content + "/holders")
                .is(200)
                .json();
        assertThat(SwarmTest.names(found)).containsExactly(seed.name());
        assertThat(found.path("available").asBoolean()).isTrue();
        return QUESTIONS.sum() - before;
    }

    private static HoldingDocument holding(String content, String peer) {
        Stamp stamp = new Stamp(new Membership(new PeerName(peer), Instant.ofEpochMilli(1_790_000_000_000L)), 1, 1);
        byte[] map = new byte[3];
        map[0] = 1;
        Announcement announcement = new Announcement(ContentId.parse(content), ChunkMap.of(20, map));
        return HoldingDocument.of(stamp, announcement, Instant.EPOCH);
    }
}
