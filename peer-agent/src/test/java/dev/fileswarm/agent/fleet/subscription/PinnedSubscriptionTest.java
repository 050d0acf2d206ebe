package dev.fileswarm.agent.fleet.subscription;

import static dev.fileswarm.agent.service.subscription.TestSubscriptions.attachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.daemon.TestAgent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.StorageOptions;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.WorkloadOptions;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.rollout.State;
import java.nio.file.Files;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ben keeps v1 and runs v2, and then pins his folder. */
@Tag("slow")
@Tag("rollouts")
class PinnedSubscriptionTest extends SubscriberFixture {
    @BeforeEach
    void rollOutTwoVersions() throws Exception {
        subscribe(2, HOOK);
        rollOut("one");
        rollOut("two");
        awaitReport("live");
    }

    @Test
    void a_pin_leaves_the_rollouts_until_the_tag_is_subscribed_again() throws Exception {
        pin(1);
        await(State.LIVE, 1);
        Awaitility.await().until(() -> List.of().equals(tracker.subscriptionsOf("ben")));

        push("three");
        tracker.release(APP);
        agents.stop("ben");
        tracker.forgetPeers();
        agents.agent("ben").goOn();
        await(State.LIVE, 1);
        ben().subscribe(Subscription.of("anna/other", folder.resolve("other").toString())); // reads the assignments
        await(State.LIVE, 1);
        assertThat(tracker.lastReport()).isEmpty();

        subscribe(2, HOOK);
        await(State.LIVE, 3);
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v1 v2", "v3 v1");
    }

    @Test
    void a_kept_version_needs_no_tracker_even_in_an_attachable_folder_without_metadata() throws Exception {
        agents.stop("anna");
        agents.stop("ben");
        Folders.deleteRecursively(into.resolve(".fileswarm/metadata"));
        agents.tracker.away(true);

        ben().subscribe(attachable(pinOf(1)));

        assertThat(await(State.LIVE, 1).liveVersion()).isEqualTo(1);
        assertThat(new AttachPoint(into).live()).contains(1L);
    }

    @Test
    void a_version_that_is_not_kept_is_downloaded_and_a_failed_hook_is_reverted_and_retried() throws Exception {
        Files.createFile(source.resolve("broken"));
        push("three");
        for (int run = 0; run < 2; run++) {
            pin(3);
            await(State.FAILED, 3);
            assertThat(current()).isEqualTo("two");
        }
        assertThat(hookRuns()).containsExactly("v1", "v2 v1", "v3 v2", "v2 v3", "v3 v2", "v2 v3");
    }

    @Test
    void a_new_home_pins_a_kept_version_that_has_been_removed() throws Exception {
        agents.stop("anna");
        agents.stop("ben");
        agents.tracker.intercept(request -> request.getTarget().endsWith("/versions/1")
                ? FakeTracker.problem(404, "version-not-found", "Removed.")
                : null);
        agents.agent("carla").subscriptions().subscribe(pinOf(1));
        TestAgent.until("v1", () -> current().equals("one"));
    }

    @Test
    void the_folder_alone_does_not_vouch_for_the_owners_key() throws Exception {
        agents.stop("ben");
        SubscriptionsService carla = agents.agent("carla").subscriptions();
        agents.tracker.away(true);
        assertThatThrownBy(() -> carla.subscribe(pinOf(1))).isInstanceOf(AgentException.class);
        assertThat(carla.list()).isEmpty();
    }

    @Test
    void mistakes_change_nothing() throws Exception {
        assertThat(TreeAgents.failureOf(() -> pin(9)).code()).isEqualTo("version-not-found");
        assertThat(await(State.LIVE, 2).subscription().reference()).isEqualTo(APP);
        assertThatThrownBy(() -> new Subscription.Archive(APP + ":v1", "/srv", StorageOptions.DEFAULT))
                .hasMessageContaining("cannot be pinned");
    }

    private Subscription.Live pinOf(int number) {
        return Subscription.of(
                APP + ":v" + number, into.toString(), StorageOptions.DEFAULT, WorkloadOptions.ofHook(HOOK));
    }

    private void pin(int number) throws Exception {
        ben().subscribe(pinOf(number));
    }
}
