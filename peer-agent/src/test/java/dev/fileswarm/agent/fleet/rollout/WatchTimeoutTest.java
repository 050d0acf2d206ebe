package dev.fileswarm.agent.fleet.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.AgentHomes;
import dev.fileswarm.agent.service.RolloutsService;
import dev.fileswarm.agent.service.rollout.Requirement;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import dev.fileswarm.agent.service.rollout.WatchRequest;
import dev.fileswarm.agent.service.rollout.WatchResult;
import dev.fileswarm.agent.tracker.ScriptedRollouts.Step;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.agent.tracker.presence.TestRolloutEvents;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Watches on an injected clock. In the tests of limits, each state of a rollout lasts 20 minutes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("rollouts")
class WatchTimeoutTest {
    private static final Step[] ADVANCING = {
        Step.of("released", "web downloading copied 1"),
        Step.of("canary", "web downloading copied 2"),
        Step.of("released", "web downloading copied 3"),
        Step.of("released", "web live")
    };

    private final AtomicLong nanos = new AtomicLong();
    private AgentHomes homes;
    private TrackerClient client;

    @BeforeAll
    void push(@TempDir Path folder) throws IOException {
        homes = new AgentHomes(folder);
        AgentHomes.succeed(
                homes.online("anna"),
                "push",
                Files.writeString(folder.resolve("model"), "1").toString());
        client = new TrackerClient(
                List.of(TrackerAddress.parse(homes.tracker().url())),
                TrackerProxy.DIRECT,
                new CallPolicy(1, Duration.ZERO, Duration.ZERO, Duration.ofMinutes(1), Duration.ofMinutes(1)),
                RetryListener.NONE);
        client.useToken(new SignOn(client, TestSigner.fresh(), null)
                .register(new PeerName("ben"), SignOn.ListenPorts.NONE, null)
                .token());
    }

    @AfterAll
    void stop() throws InterruptedException {
        client.close();
        homes.stop();
    }

    @Test
    void the_default_limit_does_not_end_a_rollout_that_advances() throws Exception {
        assertThat(watch(WaitLimit.DEFAULT, ADVANCING)).isInstanceOf(WatchResult.Reached.class);
    }

    @Test
    void a_limit_of_the_user_does() throws Exception {
        assertThat(watch(WaitLimit.total(Duration.ofMinutes(30)), ADVANCING)).isInstanceOf(WatchResult.TimedOut.class);
    }

    @Test
    void machines_that_join_do_not_prolong_the_wait_for_a_stuck_one() throws Exception {
        WatchResult result = watch(
                WaitLimit.DEFAULT,
                Step.of("released", "web downloading"),
                Step.of("released", "web downloading", "late downloading"),
                Step.of("released", "web downloading", "late live"),
                Step.of("released", "web live"));

        assertThat(result).isInstanceOf(WatchResult.TimedOut.class);
    }

    @Test
    void a_soak_is_progress_only_while_its_time_runs() throws Exception {
        Step soaking = Step.of("soaking", "canary live");
        Step stopped = Step.of("canary", "canary live");
        Step done = Step.of("released", "canary live");

        assertThat(watch(WaitLimit.DEFAULT, soaking, soaking, soaking, done)).isInstanceOf(WatchResult.Reached.class);
        assertThat(watch(WaitLimit.DEFAULT, soaking, stopped, stopped, done)).isInstanceOf(WatchResult.TimedOut.class);
    }

    @Test
    void events_that_cannot_end_the_wait_cause_no_read() throws Exception {
        homes.tracker().rollouts.play(Step.of("released", "web downloading"), Step.of("released", "web live"));
        List<Rollout> reads = new ArrayList<>();
        RolloutWatches watches = RolloutWatches.withoutStream();
        AtomicInteger events = new AtomicInteger();
        // Time stands still, and an event arrives whenever the watch looks at the clock.
        LongSupplier clock = () -> {
            if (reads.size() == 1 && events.incrementAndGet() <= 20)
                TestRolloutEvents.deliver(watches, reads.getFirst());
            return 0;
        };

        WatchResult result = watch(WaitLimit.DEFAULT, reads::add, watches, clock);

        assertThat(result).isInstanceOf(WatchResult.Reached.class);
        assertThat(events).hasValueGreaterThan(20);
        assertThat(reads).hasSize(2);
    }

    private WatchResult watch(WaitLimit limit, Step... steps) throws Exception {
        homes.tracker().rollouts.play(steps);
        return watch(
                limit, _ -> nanos.addAndGet(TimeUnit.MINUTES.toNanos(20)), RolloutWatches.withoutStream(), nanos::get);
    }

    private WatchResult watch(WaitLimit limit, Consumer<Rollout> onRead, RolloutWatches watches, LongSupplier clock)
            throws Exception {
        Rollouts.Tracker observed = new Rollouts.Tracker() {
            @Override
            public <T> T read(Rollouts.Call<T> call) throws IOException {
                T answer = call.make(client);
                if (answer instanceof Rollout rollout) onRead.accept(rollout);
                return answer;
            }
        };
        long counter = client.artifacts()
                .tag(new PeerName("anna"), new ArtifactName("model"), Reference.Tag.LATEST)
                .counter();
        var request = new WatchRequest(
                "anna/model:latest",
                1,
                counter,
                /* live= */ true,
                new Requirement.Online(),
                /* archives= */ false,
                0,
                /* endsIfSuperseded= */ false,
                null,
                /* needsSource= */ false,
                limit);
        var deaf = (RolloutsService.WatchListener) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RolloutsService.WatchListener.class}, (_, _, _) -> null);
        return new Rollouts(observed, _ -> Optional.empty(), watches, clock).watch(request, deaf);
    }
}
