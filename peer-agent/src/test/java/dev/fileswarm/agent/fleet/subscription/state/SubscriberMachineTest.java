package dev.fileswarm.agent.fleet.subscription.state;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.attachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.fileswarm.agent.TestIds;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single transitions. {@code RolloutSimulationTest} runs whole rollouts. */
@Needs(Ability.SUBSCRIPTIONS)
class SubscriberMachineTest {

    private static final Subscription.Live PLAIN = Subscription.of("anna/app", "/srv/app");

    private SubscriberState state;
    private int reports;

    @Test
    void a_restoration_counts_as_waiting_only_after_an_attempt_has_failed() {
        start(PLAIN, goal(1, Phase.RELEASED));
        Event restoring = new Event.Progressed(Status.of(Cause.RESTORING, "v1 lacks a file"));

        hear(restoring);
        assertThat(state.status().cause()).isEqualTo(Cause.RESTORING);

        hear(new Event.Examined(Status.of(Cause.MISSING_FILES, "v1 lacks a file")), new Event.Done());
        open();
        hear(restoring);
        assertThat(state.status().cause()).isEqualTo(Cause.MISSING_FILES);
    }

    @Test
    void an_update_asks_for_an_immediate_report_only_when_it_ends() {
        start(PLAIN, goal(1, Phase.RELEASED));
        reports = 0;

        hear(new Event.Assigned(goal(2, Phase.RELEASED)), new Event.Cancelled());
        open();
        hear(new Event.Progressed(Status.of(Cause.DOWNLOADING)), new Event.Examined(null), new Event.Done());
        hear(new Event.HooksEnded(null, false), new Event.Done());
        assertThat(reports).isZero();

        hear(new Event.Examined(null), new Event.Done());
        assertThat(reports).isOne();

        open();
        hear(new Event.Progressed(Status.of(Cause.RESTORING, "v2 lacks a file")));
        assertThat(reports).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_canary_withdraws_only_before_its_switch_and_a_returning_hook_does_not_undo_that(boolean hasBegun) {
        Event hooked = new Event.ConsumersChanged(
                new ConsumerView(List.of(new Attachment("web", 1L, true, false)), null, null, null));
        start(attachable(PLAIN), goal(2, Phase.CANARY));
        hear(hooked, new Event.Examined(null));
        if (hasBegun) hear(new Event.Done());

        hear(new Event.ConsumersChanged(ConsumerView.NONE), hooked);
        if (!hasBegun) hear(new Event.Done());

        assertThat(state.hasWithdrawn()).isEqualTo(!hasBegun);
        assertThat(state.step() instanceof Step.Switching).isEqualTo(hasBegun);
    }

    @Test
    void a_pin_ends_the_hook_of_another_version() {
        start(PLAIN, goal(9, Phase.RELEASED));
        hear(new Event.Examined(null), new Event.Done());

        hear(new Event.Assigned(Goal.pinned(goal(7, Phase.RELEASED).version())));

        assertThat(SubscriberMachine.isObsolete(state)).isTrue();
    }

    @Test
    void a_new_machine_takes_the_target_of_a_halted_rollback() {
        Goal halted = new Goal(
                goal(1, Phase.HALTED).version(),
                3,
                0,
                false,
                Phase.HALTED,
                Map.of("rollback", "true", "previous", "2"),
                null);
        assertThat(halted.neededFallback(true)).contains(1L);
        assertThat(halted.neededFallback(false)).isEmpty();

        start(PLAIN, halted.withFallback(halted.version()));
        hear(new Event.Examined(null), new Event.Done(), new Event.HooksEnded(null, false), new Event.Done());

        assertThat(state.isLive(halted.version())).isTrue();
    }

    @Test
    void one_failed_hook_in_a_rollback_sends_no_other_consumer_back() {
        beginRollback(attachable(PLAIN));
        hear(new Event.ConsumersChanged(new ConsumerView(
                List.of(new Attachment("survivor", 1L, true, false), new Attachment("dead", 2L, true, true)),
                null,
                null,
                null)));

        hear(new Event.HooksEnded("the hook of dead exited with status 7", true));

        assertFailsAtTarget();
    }

    @Test
    void a_rollback_that_is_interrupted_twice_stays_at_its_target() {
        beginRollback(
                Subscription.of("anna/app", "/srv/app", StorageOptions.DEFAULT, WorkloadOptions.ofHook("reload")));

        hear(new Event.Cancelled());
        open();
        hear(new Event.Done(), new Event.Cancelled());
        open();

        assertFailsAtTarget();
    }

    @Test
    void a_result_of_another_step_is_refused() {
        start(PLAIN, goal(1, Phase.RELEASED));

        assertThatIllegalStateException().isThrownBy(() -> hear(new Event.HooksEnded(null, true)));
    }

    /** Goes live with v2, and stops in the hook of a rollback to v1. */
    private void beginRollback(Subscription subscription) {
        start(subscription, goal(2, Phase.RELEASED));
        hear(new Event.Examined(null), new Event.Done(), new Event.HooksEnded(null, true), new Event.Done());
        hear(
                new Event.Assigned(new Goal(
                        goal(1, Phase.RELEASED).version(),
                        3,
                        0,
                        true,
                        Phase.RELEASED,
                        Map.of("rollback", "true"),
                        null)),
                new Event.Cancelled());
        open();
        hear(new Event.Examined(null), new Event.Done());
    }

    private void assertFailsAtTarget() {
        assertThat(((Step.InHook) state.step()).change().to()).isOne();
        hear(new Event.Done(), new Event.Done());
        assertThat(state.status().cause()).isEqualTo(Cause.UPDATE_FAILED);
        assertThat(state.status().reason().text())
                .startsWith("current is left at v1")
                .doesNotContain("and retry", "so retry");
    }

    private void start(Subscription subscription, Goal goal) {
        state = SubscriberState.initial(new Setup(subscription, Reference.parse("anna/app"), "ben"), false);
        hear(new Event.Assigned(goal));
        open();
    }

    private void open() {
        hear(new Event.Done(), new Event.Opened(false, false));
    }

    private void hear(Event... events) {
        for (Event event : events) {
            SubscriberState former = state;
            state = switch (event) {
                case Event.Input input -> SubscriberMachine.observe(state, input);
                case Event.Result result ->
                    SubscriberMachine.advance(state, folderAfter(result), result)
                            .state();
            };
            if (state.isNewsSince(former)) reports++;
        }
    }

    private FolderView folderAfter(Event.Result result) {
        FolderView folder = state.folder();
        if (state.step() instanceof Step.InHook hook)
            return new FolderView(folder.record(), hook.change().to(), folder.kept());
        if (!(state.step() instanceof Step.Staging staging && result.equals(new Event.Examined(null)))) return folder;
        FolderRecord record = folder.record()
                .with(new FolderRecord.Version(
                        staging.target().number(),
                        TestIds.tree("tree"),
                        TestIds.content("body"),
                        null,
                        FolderRecord.Condition.COMPLETE,
                        null,
                        null));
        return new FolderView(
                record,
                folder.linked(),
                record.versions().stream().map(FolderRecord.Version::number).collect(Collectors.toSet()));
    }

    private static Goal goal(long number, Phase phase) {
        ArtifactVersion version = new ArtifactVersion(
                new PeerName("anna"),
                new ArtifactName("app"),
                number,
                TestIds.tree("tree"),
                TestIds.content("body"),
                3,
                1,
                Instant.EPOCH,
                "",
                Map.of(),
                null);
        return new Goal(version, number, 0, true, phase, Map.of(), null);
    }
}
