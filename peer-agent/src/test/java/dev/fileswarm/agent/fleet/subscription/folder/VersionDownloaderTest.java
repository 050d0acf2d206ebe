package dev.fileswarm.agent.fleet.subscription.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionDownloaderTest {

    @Test
    void a_download_shows_each_local_step_until_it_ends(@TempDir Path folder) throws Exception {
        ArtifactVersion version = publish(folder);
        Activity activity = new Activity();
        List<AgentEvent> events = List.of(
                new AgentEvent.Hashing("app", 1, 2, StepProgress.COPYING),
                new AgentEvent.Progress("transferring", 2, 3, 7, null, List.of(), null),
                new AgentEvent.Progress("finishing", 3, 3, 0, null, List.of(), null));

        List<StepProgress> shown = new VersionDownloader(version, activity, new Semaphore(1), FetchOptions.DEFAULT)
                .run(listener -> {
                    List<StepProgress> activities = new ArrayList<>();
                    for (AgentEvent event : events) {
                        listener.on(event);
                        activities.add(activity.progress().activity().orElseThrow());
                    }
                    return activities;
                });

        assertThat(shown)
                .containsExactly(
                        new StepProgress("copying", 1, 2, 0),
                        new StepProgress("downloading", 2, 3, 7),
                        new StepProgress("syncing", 0, 0, 0));
        assertThat(activity.progress().step()).isNull();
    }

    private static ArtifactVersion publish(Path folder) throws Exception {
        try (TreeAgents agents = new TreeAgents(folder)) {
            return agents.push(Files.writeString(folder.resolve("app"), "app"), "app")
                    .version();
        }
    }
}
