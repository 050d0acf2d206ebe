package dev.fileswarm.agent.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushLookupsTest {
    @ParameterizedTest
    @CsvSource({"1999, 1", "2000, 2"})
    void a_push_asks_again_once_its_answers_are_two_seconds_old(long millis, int questions, @TempDir Path folder)
            throws Exception {
        try (TreeAgents agents = new TreeAgents(folder)) {
            HandSetClock clock = agents.stopClock();
            Path file = Files.writeString(folder.resolve("a.txt"), "text");
            agents.agent("anna");
            AtomicBoolean isDelayed = new AtomicBoolean();
            // The push waits for the readers before it judges anything.
            agents.tracker.beforeAnswering = request -> {
                if (request.getUrl().encodedPath().endsWith("/readers") && !isDelayed.getAndSet(true))
                    clock.advance(Duration.ofMillis(millis));
            };

            agents.push(PushRequest.of(file, PushTarget.parse("docs")).build());

            await().untilAsserted(() -> assertThat(agents.tracker.requests())
                    .filteredOn(request -> request.endsWith("/quotas"))
                    .hasSize(questions));
        }
    }
}
