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
import dev.fileswarm.tracker.peer.Sight;
import dev.fileswarm.tracker.shared.ChunkMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.query.Query;
import tools.jackson.databind.JsonNode;

/** A swarm of thousands, of whom nearly all are away. */
@Tag("slow")
@Tag("offers")
class ManyHoldersTest {
    private static final int AWAY = 2_500;

    private static TestTracker tracker;

    @BeforeAll
    static void start() {
        tracker = TestTracker.start(Map.of(), Listening.class);
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @BeforeEach
    void forgetHoldings() {
        tracker.bean(MongoOperations.class).remove(new Query(), HoldingStore.HOLDINGS);
        tracker.bean(Listening.class).asked.clear();
    }

    @Test
    void the_one_holder_online_is_found_and_counted_among_thousands_that_are_away() {
        String content = TestContents.ofChunks(20);
        List<HoldingDocument> away = new ArrayList<>();
        for (int i = 0; i < AWAY; i++) away.add(holding(content, "away-" + i));
        tracker.bean(HoldingStore.class).insertAll(away);
        TestPeer ann = TestPeer.registered(tracker.api(), TestPeer.freshName("ann"));
        SwarmTest.announce(ann, SwarmTest.request(1, 1, SwarmTest.holds(content, 20, 7)))
                .is(200);

        JsonNode found = tracker.api()
                .get("/api/v1/contents/" + content + "/holders?limit=1")
                .is(200)
                .json();
        assertThat(SwarmTest.names(found)).containsExactly(ann.name());
        assertThat(found.path("available").asBoolean()).isFalse();
        JsonNode described =
                tracker.api().get("/api/v1/contents/" + content).is(200).json();
        assertThat(described.path("holders").asInt()).isOne();
        assertThat(described.path("completeHolders").asInt()).isZero();

        tracker.bean(HoldingCleanup.class).sweep();
        List<HoldingDocument> all = new ArrayList<>();
        tracker.bean(HoldingStore.class).walk(content, all::add);
        assertThat(all)
                .singleElement()
                .satisfies(left -> assertThat(left.peerName().value()).isEqualToIgnoringCase(ann.name()));
    }

    @Configuration(proxyBeanMethods = false)
    static class Listening {
        private final List<String> asked = new CopyOnWriteArrayList<>();

        @Bean
        MongoClientSettingsBuilderCustomizer listening() {
            return settings -> settings.addCommandListener(new CommandListener() {
                @Override
                public void commandStarted(CommandStartedEvent event) {
                    BsonDocument command = event.getCommand();
                    if (command.get("find", new BsonString("")).equals(new BsonString(HoldingStore.HOLDINGS)))
                        asked.add("holders");
                    if (command.get("distinct", new BsonString("")).equals(new BsonString(HoldingStore.HOLDINGS)))
                        asked.add(command.getString("key").getValue());
                    // The timers look for peers too, but for none by name.
                    if (command.get("find", new BsonString("")).equals(new BsonString("peers"))
                            && command.getDocument("filter").containsKey("_id")) asked.add("who is online");
                }
            });
        }
    }

    /** Somebody may have the contents of a large tracker listed, a thousand at a time. */
    @Test
    void holders_are_counted_while_they_are_read_and_not_kept_until_all_are_there() {
        String content = TestContents.ofChunks(20);
        List<HoldingDocument> away = new ArrayList<>();
        for (int i = 0; i < AWAY; i++) away.add(holding(content, "away-" + i));
        tracker.bean(HoldingStore.class).insertAll(away);
        List<String> asked = tracker.bean(Listening.class).asked;
        asked.clear();
        tracker.bean(OnlineHolderCounts.class).online(List.of(ContentId.parse(content)), Sight.EVERYTHING);
        assertThat(asked).containsSubsequence("holders", "who is online", "holders");
    }

    @Test
    void a_sweep_looks_through_many_holdings_in_steps_and_misses_none() {
        List<HoldingDocument> left = new ArrayList<>();
        for (int i = 0; i < 1_500; i++) left.add(holding(TestContents.ofChunks(20), "left-" + i));
        HoldingStore holdings = tracker.bean(HoldingStore.class);
        holdings.insertAll(left);

        tracker.bean(HoldingCleanup.class).sweep();

        assertThat(tracker.bean(Listening.class).asked)
                .filteredOn("member"::equals)
                .hasSize(3);
        assertThat(holdings.estimatedCount()).isZero();
    }

    private static HoldingDocument holding(String content, String peer) {
        Stamp stamp = new Stamp(new Membership(new PeerName(peer), Instant.ofEpochMilli(1_790_000_000_000L)), 1, 1);
        return HoldingDocument.of(
                stamp, new Announcement(ContentId.parse(content), ChunkMap.complete(20)), Instant.EPOCH);
    }
}
