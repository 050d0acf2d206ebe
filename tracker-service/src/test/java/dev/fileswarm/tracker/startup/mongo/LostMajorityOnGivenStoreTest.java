package dev.fileswarm.tracker.startup.mongo;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.ReplicaSet;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.startup.InProcessTracker;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** An arbiter keeps the primary elected without its secondary, so the store answers reads but acknowledges no write. */
@EnabledIfEnvironmentVariable(named = ReplicaSet.VARIABLE, matches = ".+")
@Tag("slow")
@Tag("mongodb")
@Timeout(300)
class LostMajorityOnGivenStoreTest {
    private static final String READINESS = "/actuator/health/readiness";

    @Test
    void writes_fail_and_the_tracker_says_why_until_the_secondary_returns(@TempDir Path folder) throws IOException {
        try (ReplicaSet store = ReplicaSet.withArbiter()) {
            store.start(folder);
            // Without a read timeout, only the write concern ends a write.
            String uri = store.uri() + "&socketTimeoutMS=0";
            try (var tracker = InProcessTracker.start(folder.resolve("first"), "--mongodb", uri)) {
                Api management = tracker.management();
                ReplicaSet.Member secondary = store.secondaries().getFirst();
                secondary.freeze();

                tracker.api().post("/api/v1/peers", body("name", "ann")).isProblem(503, "store-unavailable");
                assertThat(management.get(READINESS).is(503).at("/components/store/details/reason"))
                        .contains("majority");
                assertThat(scrape(management)).contains("fileswarm_store_writable 0.0");
                assertThat(tracker.api().get("/api/v1/overview").is(200).at("/store/writable"))
                        .isEqualTo("false");
                assertThatThrownBy(() ->
                                InProcessTracker.start(folder.resolve("second"), "--mongodb", uri + "&wtimeoutMS=100"))
                        .isInstanceOf(StartFailure.class)
                        .hasMessageContaining("majority");

                secondary.thaw();
                await("the tracker is ready")
                        .until(() -> management.get(READINESS).status() == 200);
                await("the store is writable").until(() -> scrape(management).contains("fileswarm_store_writable 1.0"));
                TestPeer.registered(tracker.api(), "ben");
            }
        }
    }

    private static String scrape(Api management) {
        return management.get("/actuator/prometheus").is(200).response().body();
    }
}
