package dev.fileswarm.agent.tracker;

import static dev.fileswarm.protocol.TrackerFeature.AGENT_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.model.AgentVersion;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TrackerFeatureTest {
    private static final PeerName ANNA = new PeerName("anna");
    private static final List<Report> FLAGGED = List.of(new Report(
            "anna",
            "model",
            "latest",
            1,
            0,
            State.WAITING,
            1L,
            0L,
            0L,
            0L,
            0L,
            null,
            null,
            null,
            null,
            null,
            null,
            true,
            false,
            null));
    private static final CallPolicy ONE_TRY =
            new CallPolicy(1, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(30), Duration.ofSeconds(30));

    @AutoClose
    private final FakeTracker first = FakeTracker.start();

    @AutoClose
    private final FakeTracker second = FakeTracker.start();

    @AutoClose
    private final TrackerClient client = new TrackerClient(
            List.of(TrackerAddress.parse(first.url()), TrackerAddress.parse(second.url())),
            ONE_TRY,
            RetryListener.NONE);

    private final SignOn signOn = new SignOn(client, TestSigner.fresh(), null);

    TrackerFeatureTest() throws IOException {}

    @Test
    void support_follows_a_downgrade_and_a_failover() throws TrackerException {
        assertThat(client.supports(AGENT_VERSION)).isTrue();
        first.features = Set.of();
        assertThat(client.supports(AGENT_VERSION)).isFalse();
        first.away(true);
        assertThat(client.supports(AGENT_VERSION)).isTrue();
    }

    @Test
    void every_tracker_that_is_up_is_checked_and_one_must_be() throws TrackerException {
        assertThat(client.trackersWithout(AGENT_VERSION)).isEmpty();
        second.features = Set.of();
        assertThat(client.trackersWithout(AGENT_VERSION)).containsExactly(second.url());
        second.away(true);
        assertThat(client.trackersWithout(AGENT_VERSION)).isEmpty();
        first.away(true);
        assertThatThrownBy(() -> client.trackersWithout(AGENT_VERSION)).isInstanceOf(TrackerProblemException.class);
    }

    @Test
    void the_version_is_reported_only_to_a_tracker_that_lists_the_feature() throws TrackerException {
        first.features = Set.of();
        signOn.register(ANNA, SignOn.ListenPorts.NONE, null);
        assertThat(first.requests()).containsExactly("POST /api/v1/challenges", "POST /api/v1/peers");
        assertThat(first.peer("anna").agentVersion).isEmpty();

        first.features = Set.of(AGENT_VERSION);
        signOn.signIn(ANNA, SignOn.ListenPorts.NONE);
        assertThat(first.peer("anna").agentVersion).isEqualTo(AgentVersion.CURRENT);
    }

    @Test
    void a_tracker_without_the_feature_is_never_sent_the_flags_of_a_report() throws TrackerException {
        first.features = Set.of();
        client.useToken(signOn.register(ANNA, SignOn.ListenPorts.NONE, null).token());

        client.subscriptions().report(FLAGGED);

        assertThat(first.requests()).containsOnlyOnce("POST /api/v1/subscriber-reports");
        assertThat(first.assignments.lastReport()).containsKey("state").doesNotContainKeys("blocked", "confirmed");
    }

    @Test
    void flags_cost_no_request_for_each_report_and_are_dropped_after_a_downgrade() throws TrackerException {
        client.useToken(signOn.register(ANNA, SignOn.ListenPorts.NONE, null).token());
        SubscriptionClient subscriber = client.subscriptions();
        subscriber.report(FLAGGED);
        subscriber.report(FLAGGED);
        assertThat(first.requests()).containsOnlyOnce("GET /api/v1/tracker");
        assertThat(first.assignments.lastReport())
                .containsEntry("blocked", true)
                .containsEntry("confirmed", false);

        first.features = Set.of();
        subscriber.report(FLAGGED);

        assertThat(first.assignments.lastReport()).doesNotContainKeys("blocked", "confirmed");
    }

    @Test
    void signing_on_works_through_a_balancer_with_trackers_of_two_releases() throws TrackerException {
        first.intercept(request -> {
            boolean isChallenge = request.getUrl().encodedPath().endsWith("/challenges");
            first.features = isChallenge ? Set.of(AGENT_VERSION) : Set.of();
            return null;
        });

        assertThat(signOn.register(ANNA, SignOn.ListenPorts.NONE, null).name()).isEqualTo(ANNA);
    }
}
