package dev.fileswarm.agent.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.daemon.TreeAgents;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FollowerStatusTest {
    @Test
    void a_restoration_counts_as_waiting_only_after_an_attempt_has_failed(@TempDir Path folder) throws Exception {
        Goal goal;
        try (TreeAgents agents = new TreeAgents(folder)) {
            Path source = Files.writeString(folder.resolve("app"), "app");
            goal = new Goal(agents.push(source, "app").version(), 1, 0, true, false, null);
        }
        FollowerStatus status = new FollowerStatus(() -> {});
        status.assign(goal);
        status.awaitGoal(Duration.ZERO);

        status.beginRestoring("v1 lacks a file");
        assertThat(status.snapshot().progress().state()).isEqualTo(State.DOWNLOADING);

        status.endRestoring();
        status.show(goal, SubscriberProgress.waiting("v1 lacks a file"));
        status.beginRestoring("v1 lacks a file");
        assertThat(status.snapshot().progress().state()).isEqualTo(State.WAITING);
    }
}
