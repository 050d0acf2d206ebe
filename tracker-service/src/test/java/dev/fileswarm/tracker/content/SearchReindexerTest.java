package dev.fileswarm.tracker.content;

import static dev.fileswarm.tracker.Api.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.TestVersion;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.mongodb.core.MongoOperations;

/** A tracker that starts on an older tracker's store makes the stored names searchable by today's rules. */
@Tag("slow")
class SearchReindexerTest {
    TestTracker start() {
        return TestTracker.start(Map.of());
    }

    @Test
    void offers_and_artifacts_with_old_terms_are_found_after_an_upgrade() {
        try (TestTracker before = start()) {
            TestPeer ann = TestPeer.registered(before.api(), "ann");
            // These sort between the other two names, which therefore land on different pages.
            for (int from = 0; from < SearchReindexer.PAGE_SIZE; from += OfferRequest.MAX_OFFERS)
                offer(
                        ann,
                        IntStream.range(from, from + OfferRequest.MAX_OFFERS)
                                .mapToObj(i -> "file " + i)
                                .toList());
            offer(ann, List.of("Crème.txt", "wi-fi.pdf", "AnnualReport2026.pdf", "北区销售数据.csv"));
            TestVersion.of(ann, "Modèle", 1).publish().is(201);
            TestVersion.of(ann, "SpeechModel3", 1).publish().is(201);
            TestVersion.of(ann, "Llama-3.1", 1).publish().is(201);
            MongoOperations mongo = before.bean(MongoOperations.class);
            storeOldTerms(mongo, "offers", "Crème.txt", "crème", "txt");
            storeOldTerms(mongo, "offers", "北区销售数据.csv", "北区销售数据", "csv");
            storeOldTerms(mongo, "artifacts", "Modèle", "modèle");
            storeOldTerms(mongo, "offers", "AnnualReport2026.pdf", "annualreport2026", "pdf");
            storeOldTerms(mongo, "artifacts", "SpeechModel3", "speechmodel3");
            storeOldTerms(mongo, "offers", "wi-fi.pdf", "wi", "fi", "pdf");
            storeOldTerms(mongo, "artifacts", "Llama-3.1", "llama", "3", "1");
            assertThat(count(before.api(), "offers", "销售")).isZero();
            before.stop();

            try (TestTracker after = before.another(Map.of())) {
                await("the last offer is reindexed").until(() -> count(after.api(), "offers", "销售") == 1);

                assertThat(count(after.api(), "offers", "creme")).isOne();
                assertThat(count(after.api(), "artifacts", "modele")).isOne();
                assertThat(count(after.api(), "offers", "report")).isOne();
                assertThat(count(after.api(), "artifacts", "model3")).isOne();
                assertThat(count(after.api(), "offers", "wifi")).isOne();
                assertThat(count(after.api(), "artifacts", "llama3.1")).isOne();
            }
        }
    }

    private static void offer(TestPeer peer, List<String> names) {
        String content = TestContents.fresh(1);
        var offers = names.stream()
                .map(name -> body("name", name, "content", content))
                .toList();
        peer.api().post("/api/v1/offers", body("offers", offers)).is(200);
    }

    private static void storeOldTerms(MongoOperations mongo, String collection, String name, String... terms) {
        var result = mongo.getCollection(collection)
                .updateOne(Filters.eq("name", name), Updates.set("words", List.of(terms)));
        assertThat(result.getModifiedCount()).isOne();
    }

    private static int count(Api api, String list, String query) {
        return api.get("/api/v1/" + list + "?q=" + URLEncoder.encode(query, UTF_8))
                .is(200)
                .json()
                .path("items")
                .size();
    }
}
