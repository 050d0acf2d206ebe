package dev.fileswarm.tracker.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.Relay;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("tracker")
class StoreGaugesTest {
    @Test
    void a_scrape_does_not_wait_for_a_store_that_is_down(@TempDir Path folder) {
        try (EmbeddedStore store = EmbeddedStore.open(folder, 0);
                Relay network = Relay.to(List.of(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        URI.create(store.connectionString()).getPort())));
                TestTracker tracker = TestTracker.startOn(
                        store.connectionString().replaceFirst("\\d+$", network.port() + "/fileswarm"), Map.of())) {
            network.cut();
            long startNanos = System.nanoTime();
            String metrics = scrape(tracker);

            // Waiting for each gauge takes over a minute.
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(Duration.ofSeconds(30));
            assertThat(metrics)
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
