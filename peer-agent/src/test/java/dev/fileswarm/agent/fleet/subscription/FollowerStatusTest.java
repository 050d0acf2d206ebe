package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.base.model.StepProgress;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.Attachment;
import dev.fileswarm.agent.service.FetchOptions;
import dev.fileswarm.agent.service.SubscriberProgress;
import dev.fileswarm.agent.service.SubscriberProgress.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FollowerStatusTest {
    @Test
    void a_restoration_counts_as_waiting_only_after_an_attempt_has_failed(@TempDir Path folder) throws Exception {
        Goal goal = Goal.released(publish(folder), 1);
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

    @Test
    void an_update_asks_for_an_immediate_report_only_when_it_ends(@TempDir Path folder) throws Exception {
        ArtifactVersion version = publish(folder);
        AtomicInteger reports = new AtomicInteger();
        FollowerStatus status = new FollowerStatus(reports::incrementAndGet);
        status.assign(Goal.released(version, 1));
        reports.set(0);
        Goal next = Goal.released(version, 2);

        status.assign(next);
        status.awaitGoal(Duration.ZERO);
        status.showDownload(version, new SubscriberProgress(State.DOWNLOADING, 0, 3, 0, 0, null));
        assertThat(reports).hasValue(0);
        status.show(next, new SubscriberProgress(State.LIVE, 3, 3, 0, 3, null));
        assertThat(reports).hasValue(1);
        status.beginRestoring("v1 lacks a file");
        assertThat(reports).hasValue(2);
    }

    @Test
    void a_download_shows_each_local_step_until_it_ends(@TempDir Path folder) throws Exception {
        ArtifactVersion version = publish(folder);
        FollowerStatus status = new FollowerStatus(() -> {});
        status.assign(Goal.released(version, 1));
        List<AgentEvent> events = List.of(
                new AgentEvent.Hashing("app", 1, 2, StepProgress.COPYING),
                new AgentEvent.Progress("transferring", 2, 3, 7, null, List.of(), null),
                new AgentEvent.Progress("finishing", 3, 3, 0, null, List.of(), null));

        List<StepProgress> shown = new VersionDownloader(version, status, new Semaphore(1), FetchOptions.DEFAULT)
                .run(listener -> {
                    List<StepProgress> activities = new ArrayList<>();
                    for (AgentEvent event : events) {
                        listener.on(event);
                        activities.add(status.snapshot().progress().activity().orElseThrow());
                    }
                    return activities;
                });

        assertThat(shown)
                .containsExactly(
                        new StepProgress("copying", 1, 2, 0),
                        new StepProgress("downloading", 2, 3, 7),
                        new StepProgress("syncing", 0, 0, 0));
        assertThat(status.snapshot().progress().step()).isNull();
    }

    private static ArtifactVersion publish(Path folder) throws Exception {
        try (TreeAgents agents = new TreeAgents(folder)) {
            return agents.push(Files.writeString(folder.resolve("app"), "app"), "app")
                    .version();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_canary_withdraws_only_before_its_switch_and_a_returning_hook_does_not_undo_that(boolean hasBegun)
            throws InterruptedException {
        List<Attachment> hooked = List.of(new Attachment("web", 1L, true, false));
        Goal turn = new Goal(null, 2, 0, true, "canary", Map.of(), null);
        FollowerStatus canary = new FollowerStatus(() -> {});
        canary.requireAttachedHook();
        canary.showAttachments(hooked);
        canary.assign(turn);
        canary.awaitGoal(Duration.ZERO);
        canary.show(turn, new SubscriberProgress(SubscriberProgress.State.STAGED, 1, 1, 0, 0, null));
        if (hasBegun) canary.takeTurn(turn);

        canary.showAttachments(List.of());
        canary.showAttachments(hooked);

        assertThat(canary.snapshot().hasWithdrawn()).isEqualTo(!hasBegun);
        assertThat(canary.takeTurn(turn)).isEqualTo(hasBegun);
    }
}
