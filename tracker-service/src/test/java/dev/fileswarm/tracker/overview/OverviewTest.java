package dev.fileswarm.tracker.overview;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.content.OfferTotals;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("pages")
class OverviewTest {
    private static final String PATH = "/api/v1/overview";

    @Test
    void totals_count_the_bytes_of_owners_that_the_caller_sees_online() {
        try (TestTracker tracker = TestTracker.borrow()) {
            TestPeer ann = offering(tracker, "ann", 100);
            TestPeer bob = offering(tracker, "bob", 20);
            TestPeer cid = offering(tracker, "cid", 3);
            cid.api().delete("/api/v1/sessions/current").is(204);
            ann.api().put("/api/v1/blocks/bob").is(201);

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(totals(tracker.api())).containsExactly("3", "2", "3", "120"));
            assertThat(totals(bob.api())).containsExactly("3", "1", "3", "20");

            assertThat(tracker.bean(OfferTotals.class).scan(3).truncated()).isFalse();
            OfferTotals.Totals cut = tracker.bean(OfferTotals.class).scan(2);
            assertThat(cut.count()).isEqualTo(2);
            assertThat(cut.truncated()).isTrue();
        }
    }

    @Test
    void a_closed_tracker_answers_only_with_a_token_and_recognizes_the_operator() {
        TestTracker closed = TestTracker.sharedClosed();
        closed.api().get(PATH).is(401);

        Api.Answer overview = closed.api().as(closed.operatorToken()).get(PATH).is(200);
        assertThat(overview.text("operator")).isEqualTo("true");
        assertThat(overview.at("/store/healthy")).isEqualTo("true");
        assertThat(TestTracker.shared().api().get(PATH).text("operator")).isEqualTo("false");
    }

    @Test
    void a_scan_is_reused_for_twenty_times_its_duration() {
        AtomicLong nanos = new AtomicLong();
        ThrottledScan<Long> scan = new ThrottledScan<>(() -> nanos.addAndGet(10), nanos::get);
        assertThat(scan.get()).isEqualTo(10);

        nanos.set(209);
        assertThat(scan.get()).isEqualTo(10);
        nanos.set(210);
        assertThat(scan.get()).isEqualTo(220);
    }

    private static TestPeer offering(TestTracker tracker, String name, long bytes) {
        TestPeer peer = TestPeer.registered(tracker.api(), name);
        peer.api()
                .post(
                        "/api/v1/offers",
                        body("offers", List.of(body("content", TestContents.fresh(bytes), "name", "file"))))
                .is(200);
        return peer;
    }

    private static List<String> totals(Api caller) {
        Api.Answer overview = caller.get(PATH).is(200);
        return Stream.of("peers", "peersOnline", "offers", "offeredBytesOnline")
                .map(overview::text)
                .toList();
    }
}
