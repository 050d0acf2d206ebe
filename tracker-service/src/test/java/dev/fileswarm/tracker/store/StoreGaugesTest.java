package dev.fileswarm.tracker.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.Relay;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("tracker")
class StoreGaugesTest {
    @Test
    void after_a_query_that_is_never_answered_the_other_gauges_do_not_ask_for_two_seconds() {
        AtomicLong nanos = new AtomicLong();
        StoreGauges gauges = new StoreGauges(nanos::get);
        MeterRegistry registry = new SimpleMeterRegistry();
        CompletableFuture<Long> late = new CompletableFuture<>();
        AtomicInteger queries = new AtomicInteger();
        Gauge first = gauges.gauge("first", late::join).register(registry);
        Gauge second = gauges.gauge("second", queries::incrementAndGet).register(registry);

        assertThat(first.value()).isNaN();
        late.complete(0L);
        nanos.addAndGet(Duration.ofSeconds(2).toNanos() - 1);
        assertThat(second.value()).isNaN();
        assertThat(queries).hasValue(0);

        nanos.incrementAndGet();
        second.value();
        await("the next query").until(() -> queries.get() == 1);
    }

    /** The driver would wait for an hour. */
    @Test
    void a_scrape_does_not_wait_for_a_store_that_is_down(@TempDir Path folder) {
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0);
                Relay network = Relay.to(List.of(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        URI.create(store.connectionString()).getPort())));
                TestTracker tracker = TestTracker.startOn(
                        store.connectionString()
                                .replaceFirst("\\d+$", network.port() + "/fileswarm?serverSelectionTimeoutMS=3600000"),
                        Map.of())) {
            network.cut();
            assertThat(scrape(tracker))
                    .contains("fileswarm_store_up 0.0", "fileswarm_peers_online NaN", "fileswarm_streams 0.0");

            network.mend();
            await("the store is up")
                    .until(() -> scrape(tracker)
                            .lines()
                            .toList()
                            .containsAll(List.of("fileswarm_store_up 1.0", "fileswarm_peers_online 0.0")));
        }
    }

    private static String scrape(TestTracker tracker) {
        return new Api(tracker.managementUrl())
                .get("/actuator/prometheus")
                .is(200)
                .response()
                .body();
    }
}
