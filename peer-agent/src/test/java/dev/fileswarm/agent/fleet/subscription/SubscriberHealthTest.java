package dev.fileswarm.agent.fleet.subscription;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.attachable;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.fleet.attach.client.TestConsumer;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.subscription.HealthCheck;
import dev.fileswarm.agent.service.subscription.ServerCommand;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("rollouts")
class SubscriberHealthTest extends SubscriberFixture {
    /** Holds a lock in place of a port, until the file {@code crash-vN} exists. */
    private static final ServerCommand SERVER = new ServerCommand("""
            echo $FILESWARM_VERSION >>runs
            exec 9>port
            while [ ! -e crash-$FILESWARM_VERSION ]; do flock 9; sleep 0.1; done
            echo it has crashed; exit 3""", 0, 2000, true);

    private static final HealthCheck CHECK = new HealthCheck("! flock -n port true", 30);

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void an_unhealthy_canary_goes_back_also_to_a_version_that_it_has_not_kept(int keep) throws Exception {
        serve(keep);
        rollOut("one");
        pushToCanary();
        tracker.assign(APP, "paused", 0, false);
        if (keep == 1) awaitVersions("v2");

        Path crash = Files.createFile(into.resolve("crash-v2"));
        assertThat(await(State.FAILED, 2).progress().reason()).contains("before the release", "it has crashed");
        tracker.assign(APP, "halted", 0, false);
        awaitHealthy(1);
        assertThat(current()).isEqualTo("one");

        Files.delete(crash);
        tracker.assign(APP, "canary", 1, true);
        assertThat(await(State.LIVE, 2).health()).contains(Health.healthy(2));
    }

    @Test
    void a_soaking_canary_repeats_its_report_when_the_tracker_asks() throws Exception {
        subscribe(2, null);
        Strategy soak = new Strategy("1", false, null, false, 60);
        agents.push(PushRequest.of(source, PushTarget.parse("app").withStrategy(soak))
                .build());
        tracker.assign(APP, "canary", 0, true);
        awaitReport("live");
        Map<String, Object> first = tracker.lastReport();
        tracker.forgetPeers();

        tracker.assign(APP, "canary", 0, true);

        awaitReport("live");
        assertThat(tracker.lastReport()).containsEntry("counter", first.get("counter"));
    }

    @Test
    void after_the_release_an_unhealthy_canary_stays() throws Exception {
        serve(2);
        rollOut("one");
        pushToCanary();
        tracker.assign(APP, "released", 1, true);
        TestAgent.until("the release", () -> Objects.equals(tracker.lastReport().get("attempt"), 1));

        Files.createFile(into.resolve("crash-v2"));
        TestAgent.until(
                "the report",
                () -> tracker.lastReport().get("health") instanceof Map<?, ?> health
                        && "unhealthy".equals(health.get("status")));
        TestAgent.until(
                "a restart", () -> Files.readAllLines(into.resolve("runs")).size() > 2);

        assertThat(await(State.LIVE, 2).trouble()).isPresent();
        assertThat(current()).isEqualTo("two");
    }

    @Test
    void a_first_version_settles_before_its_check_passes_but_is_not_live() throws Exception {
        ben().subscribe(Subscription.of(
                APP,
                into.toString(),
                StorageOptions.DEFAULT,
                new WorkloadOptions(null, new HealthCheck("cmp loaded current/name", 30), null, 1)));
        push("one");
        tracker.release(APP);

        assertThat(await(State.FAILED, 1).settledVersion()).isOne();
        Files.writeString(into.resolve("loaded"), "one");
        await(State.LIVE, 1);

        push("two");
        tracker.release(APP);
        assertThat(await(State.FAILED, 2).progress().reason()).contains("did not pass within 1 s", "differ");
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void an_attached_server_outlives_its_agent_and_takes_its_canary_back() throws Exception {
        ben().subscribe(attachable(Subscription.of(APP, into.toString())));
        try (TestConsumer pod =
                new TestConsumer(into, folder.resolve("pod"), new WorkloadOptions(null, CHECK, SERVER, 60))) {
            rollOut("one");
            awaitHealthy(1);
            assertThat(new AttachPoint(into).hasAnnouncedConsumer()).isTrue();
            pushToCanary();
            restartBen();
            await(State.LIVE, 2);
            awaitHealthy(2);
            assertThat(pod.runs()).containsExactly("v1", "v2");

            pod.create("crash-v2");

            assertThat(await(State.FAILED, 2).progress().reason()).contains("pod: the server exited with status 3");
            awaitHealthy(1);
            assertThat(pod.current()).isEqualTo("one");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_wrong_answer_shows_at_once_a_startup_check_rejects_it_and_a_retry_restarts_the_server(boolean attaches)
            throws Exception {
        HealthCheck asks =
                new HealthCheck(CHECK.target() + " && cat answer && grep -qx one answer", 30, CHECK.target());
        ServerCommand answers = new ServerCommand("cat current/name >answer; " + SERVER.command(), 0, 2000, true);
        Path own = attaches ? folder.resolve("pod") : into;
        ben().subscribe(
                        attaches
                                ? attachable(Subscription.of(APP, into.toString()))
                                : Subscription.of(
                                        APP,
                                        into.toString(),
                                        StorageOptions.DEFAULT,
                                        new WorkloadOptions(null, asks, answers, 300)));
        try (TestConsumer _ =
                attaches ? new TestConsumer(into, own, new WorkloadOptions(null, asks, answers, 300)) : null) {
            rollOut("one");
            awaitHealthy(1);
            Files.writeString(own.resolve("answer"), "stuck");
            await(status -> status.trouble().isPresent());

            tracker.assign(APP, "released", 1, true);

            awaitHealthy(1);
            assertThat(Files.readAllLines(own.resolve("runs"))).containsExactly("v1", "v1");

            push("nonsense");
            tracker.release(APP);

            TestAgent.until(
                    "the check's output",
                    () -> String.valueOf(tracker.lastReport().get("reason"))
                            .matches("waiting for the server to answer; .*status 1: nonsense"));
            assertThat(await(State.FAILED, 2).progress().reason()).contains("3 times in a row", "nonsense");
            awaitHealthy(1);
        }
    }

    private void serve(int keep) throws Exception {
        ben().subscribe(Subscription.of(
                APP, into.toString(), StorageOptions.keeping(keep), new WorkloadOptions(null, CHECK, SERVER, 60)));
    }

    /** Pushes from another folder, so that v1 keeps its source. */
    private void pushToCanary() throws Exception {
        source = Files.createDirectory(folder.resolve("second"));
        push("two");
        tracker.assign(APP, "canary", 0, true);
        await(State.LIVE, 2);
    }

    private void awaitHealthy(long version) throws Exception {
        await(status -> status.health().equals(Optional.of(Health.healthy(version))));
    }
}
