package dev.fileswarm.tracker.store;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.mongodb.core.MongoTemplate;

/** The same on MongoDB; and in which order it finds what is many. */
@OnGivenStore
class QueriesOnGivenStoreTest extends QueriesTest {
    /** Want all that there is, or are asked so seldom that writing an index all the time would cost more. */
    private static final Set<String> LOOK_THROUGH_ALL = Set.of(
            "find peers: filter {key: binary}",
            "find senders: filter {last: {$lt: int64}}",
            "find feedWriters: filter {}",
            "find artifacts: filter {}",
            "find versions: filter {}",
            "find listings: filter {}",
            "find writers: filter {}",
            "find readers: filter {}",
            "find pendingSuccessions: filter {}",
            "find subscriptions: filter {}",
            "find subscriberReports: filter {}",
            "find rollouts: filter {}",
            "find blocks: filter {}",
            "find messages: filter {}",
            "find offers: filter {}");

    private static final int MANY = 3_000;
    private static final int AT_A_TIME = 1_000;

    @Override
    TestTracker start() {
        return TestTracker.startOnGivenStore(Map.of(), Listening.class);
    }

    @Override
    void enlarge(MongoDatabase database) {
        assertThat(CopiedDocuments.fill(database))
                .as("nothing to copy")
                .isSubsetOf("feedWriters", "pendingSuccessions");
    }

    @Override
    void judge(Set<String> withoutIndex) {
        assertThat(withoutIndex).isEqualTo(LOOK_THROUGH_ALL);
    }

    /** Of several words, the first is gone by, and each file that has it is looked at for the others. */
    @ParameterizedTest
    @ValueSource(strings = {"{words: 'holiday'}", "{$and: [{words: 'holiday'}, {words: {$regex: '^jp'}}]}"})
    void a_page_of_what_common_words_find_is_read_in_order_and_no_more(String filter) {
        try (TestTracker tracker = TestTracker.startOnGivenStore(Map.of())) {
            TestPeer ann = TestPeer.registered(tracker.api(), "ann");
            for (int from = 0; from < MANY; from += AT_A_TIME)
                ann.api()
                        .post("/api/v1/offers", body("offers", filesNamedAlike(from, from + AT_A_TIME)))
                        .is(200);
            String uri = tracker.property("spring.mongodb.uri");
            try (MongoClient client = MongoClients.create(uri)) {
                MongoDatabase database = client.getDatabase(new ConnectionString(uri).getDatabase());
                BsonDocument search =
                        BsonDocument.parse("{find: 'offers', filter: " + filter + ", sort: {_id: 1}, limit: 51}");
                Plan plan = plan(database, search);
                assertThat(plan.isInOrder()).as("%s", plan).isTrue();
            }
        }
    }

    @Test
    void a_page_of_peers_online_is_read_in_order_also_when_the_plan_is_made_while_nobody_is() {
        try (TestTracker tracker = start()) {
            TestPeer.registered(tracker.api(), "ann")
                    .api()
                    .delete("/api/v1/sessions/current")
                    .is(204);
            tracker.api().get("/api/v1/peers?online=true").is(200);
            MongoDatabase database = tracker.bean(MongoTemplate.class).getDb();
            List<BsonDocument> pages = tracker.bean(SeenQueries.class).all().stream()
                    .filter(query -> SeenQueries.shape(query).startsWith("find peers") && query.containsKey("sort"))
                    .toList();
            CopiedDocuments.fill(database);

            assertThat(pages)
                    .extracting(page -> plan(database, page))
                    .singleElement()
                    .matches(Plan::isInOrder);
        }
    }

    @Test
    void holdings_and_each_of_their_indexes_have_small_pages() {
        MongoTemplate mongo = TestTracker.sharedOnGivenStore().bean(MongoTemplate.class);
        Document stats = mongo.executeCommand(new Document("collStats", "announced"));

        List<Object> trees =
                new ArrayList<>(stats.get("indexDetails", Document.class).values());
        trees.add(stats.get("wiredTiger"));

        assertThat(trees)
                .hasSize(4)
                .allSatisfy(tree -> assertThat(((Document) tree).getString("creationString"))
                        .contains("memory_page_max=1M"));
    }

    private static List<Map<String, Object>> filesNamedAlike(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> body("name", "holiday " + number + ".jpg", "content", TestContents.fresh(9)))
                .toList();
    }
}
