package dev.fileswarm.tracker.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.Mongod;
import dev.fileswarm.tracker.ReplicaSet;
import dev.fileswarm.tracker.TestTracker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Transient errors of a real MongoDB reach clients as responses that they retry. */
@EnabledIfEnvironmentVariable(named = ReplicaSet.VARIABLE, matches = ".+")
@Tag("slow")
@Tag("mongodb")
class TransientErrorsOnGivenStoreTest {
    @Test
    void they_are_answered_with_503_and_retry_after(@TempDir Path folder) throws IOException {
        try (Mongod server = new Mongod(folder, "--setParameter=enableTestCommands=1");
                TestTracker tracker = TestTracker.startOn("mongodb://" + server.host() + "/fileswarm", Map.of())) {
            for (int code : List.of(24, 43, 134, 175, 365, 462, 14_031)) {
                server.admin(Document.parse("""
                        {configureFailPoint: "failCommand", mode: "alwaysOn",
                         data: {failCommands: ["find"], namespace: "fileswarm.offers", errorCode: %d}}""".formatted(code)));

                Api.Answer answer = tracker.api().get("/api/v1/offers");

                assertThat(answer.status()).as("error %d", code).isEqualTo(503);
                assertThat(answer.header("Retry-After")).isEqualTo("2");
            }
            server.admin(new Document("configureFailPoint", "failCommand").append("mode", "off"));
            tracker.api().get("/api/v1/offers").is(200);
        }
    }
}
