package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.TrackerFeature;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No earlier release may take an archive for a subscriber. */
@Needs(Ability.SUBSCRIPTIONS)
class ArchiveCompatibilityTest extends SubscriberFixture {
    @Test
    void the_command_refuses_an_earlier_tracker() throws Exception {
        agents.tracker.features = EnumSet.complementOf(EnumSet.of(TrackerFeature.ARCHIVES));

        assertThat(TreeAgents.failureOf(this::archive).code()).isEqualTo("tracker-too-old");
        assertThat(ben().list()).isEmpty();
    }

    @Test
    void after_a_downgrade_only_the_other_subscriptions_are_followed() throws Exception {
        archive();
        ben().subscribe(Subscription.of("anna/other", folder.resolve("other").toString()));
        agents.stop("ben");
        tracker.forgetPeers();
        agents.tracker.intercept(
                request -> request.getBody() != null && request.getBody().utf8().contains("\"archives\"")
                        ? FakeTracker.problem(400, "unknown-field", "archives")
                        : null);
        agents.agent("ben").goOn();

        await(status -> status.progress().explanation().text().contains("too old for archives")
                && tracker.subscriptionsOf("ben") != null);
        assertThat(tracker.subscriptionsOf("ben"))
                .isEqualTo(List.of(Map.of("owner", "anna", "name", "other", "tag", "latest")));
        assertThat(storedSubscriptions().path("subscriptions").findValuesAsString("reference"))
                .as("what an earlier agent reads")
                .containsExactly("anna/other");
    }

    private void archive() throws Exception {
        ben().subscribe(new Subscription.Archive(APP, into.toString(), StorageOptions.DEFAULT));
    }
}
