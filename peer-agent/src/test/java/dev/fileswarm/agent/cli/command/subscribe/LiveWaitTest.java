package dev.fileswarm.agent.cli.command.subscribe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.localapi.StubAgent;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.rollout.WaitLimit;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each state of a subscription lasts 20 minutes, and it is live after the last. */
@Needs(Ability.SUBSCRIPTIONS)
class LiveWaitTest {
    private static final Subscription MODEL = Subscription.of("anna/model", "/srv/model");

    @Test
    void the_default_limit_outlasts_local_steps_and_a_download() throws Exception {
        assertThat(await(WaitLimit.DEFAULT, copied(1), copied(2), copied(3), received(1), received(2), received(3)))
                .isEqualTo(State.LIVE);
    }

    @Test
    void the_default_limit_ends_a_download_that_stands_still() {
        assertThatThrownBy(() -> await(WaitLimit.DEFAULT, received(1), received(1), received(1)))
                .hasMessageContaining("timed out");
    }

    @Test
    void a_limit_of_the_user_ends_a_download_that_advances() {
        assertThatThrownBy(() -> await(WaitLimit.total(Duration.ofMinutes(30)), received(1), received(2), received(3)))
                .hasMessageContaining("timed out");
    }

    @Test
    void the_wait_ends_with_its_own_version_although_the_tag_has_moved_on() throws Exception {
        List<SubscriptionStatus> states =
                List.of(status(received(1), 1L, 2), status(received(2), 1L, 3), status(received(3), 2L, 4));

        assertThat(await(WaitLimit.DEFAULT, states)).isEqualTo(states.getLast());
    }

    private static SubscriberProgress received(long bytes) {
        return new SubscriberProgress(State.DOWNLOADING, bytes, 9, 1, 0, null);
    }

    private static SubscriberProgress copied(long bytes) {
        return received(0).withStep(new StepProgress(StepProgress.COPYING, bytes, 9, 1));
    }

    private static State await(WaitLimit limit, SubscriberProgress... states) throws Exception {
        return await(
                        limit,
                        Stream.of(states)
                                .map(progress -> status(progress, null, 1))
                                .toList())
                .progress()
                .state();
    }

    private static SubscriptionStatus await(WaitLimit limit, List<SubscriptionStatus> states) throws Exception {
        AtomicInteger turn = new AtomicInteger();
        SubscriptionStatus live = status(new SubscriberProgress(State.LIVE, 9, 9, 0, 9, null), 1L, 1);
        AgentService agent = StubAgent.of(Map.of(
                "SubscriptionsService.list",
                _ -> List.of(turn.get() < states.size() ? states.get(turn.get()) : live),
                "SubscriptionsService.awaitChange",
                _ -> (long) turn.incrementAndGet()));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Output output = Output.of(
                Surroundings.ofProcess(CommandLineRunner.PROGRAM).with(nowhere, nowhere, null), new GlobalOptions());
        return new LiveWait(agent.subscriptions(), MODEL, output)
                .await(limit.start(() -> TimeUnit.MINUTES.toNanos(20L * turn.get())))
                .getFirst();
    }

    private static SubscriptionStatus status(SubscriberProgress progress, Long settled, long wanted) {
        return new SubscriptionStatus(
                MODEL,
                false,
                "anna/model",
                MODEL.folder(),
                settled,
                settled,
                wanted,
                null,
                progress,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null);
    }
}
