package dev.fileswarm.agent.fleet.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.rollout.State;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a subscriber does with what the tracker tells it. */
@Tag("slow")
@Tag("rollouts")
class SubscriberTrustTest extends SubscriberFixture {
    @Test
    void a_version_is_staged_until_it_is_this_machines_turn() throws Exception {
        subscribe(1, null);
        rollOut("one");
        push("two");
        tracker.assign(APP, "canary", 0, false);

        await(State.STAGED, 2);
        assertThat(current()).isEqualTo("one");
        assertThat(version(2).resolve("name")).hasContent("two");

        agents.stop("anna");
        tracker.release(APP);
        await(State.LIVE, 2);
        awaitVersions("v2");
    }

    @Test
    void a_halted_rollout_gives_a_new_machine_the_previous_version() throws Exception {
        agents.push(source, "app");
        agents.agent("carla")
                .fetch(
                        TreeAgents.request(
                                agents.agent("carla")
                                        .trees()
                                        .resolve(Reference.parse(APP))
                                        .version(),
                                folder.resolve("v1")),
                        TreeAgents.NOBODY);
        push("two");
        tracker.assign(APP, "halted", 0, false);
        subscribe(2, null);

        SubscriptionStatus status =
                await(seen -> "the rollout is halted".equals(seen.progress().reason()));
        assertThat(status.liveVersion()).isEqualTo(1);
        awaitVersions("v1");
    }

    @Test
    void a_bad_signature_changes_nothing_and_is_reported() throws Exception {
        subscribe(2, null);
        rollOut("one");
        push("two");
        agents.tracker.artifacts.tamperWithVersion("anna", "app", "message", "forged");
        tracker.release(APP);

        assertRefused("the signature of anna/app is invalid");
    }

    @Test
    void a_replayed_tag_changes_nothing_and_is_reported() throws Exception {
        subscribe(2, null);
        rollOut("zero");
        rollOut("one");
        agents.tracker.artifacts.undoTagChange("anna", "app");
        tracker.release(APP);

        assertRefused("this machine has seen a later move to v2");
        assertThat(tracker.lastReport()).containsEntry("highestVersion", 2);
        assertThat((Long) tracker.lastReport().get("highestCounter"))
                .isGreaterThan((Long) tracker.lastReport().get("counter"));
    }

    @Test
    void the_key_is_pinned_before_the_first_version() throws Exception {
        subscribe(2, null);
        agents.stop("anna");
        Folders.deleteRecursively(agents.home("anna"));
        agents.tracker.forget("anna");
        push("from somebody else");
        tracker.release(APP);

        awaitReport("failed");
        assertThat((String) tracker.lastReport().get("reason")).contains("different key");
        assertThat(into.resolve("versions")).doesNotExist();
    }

    private void assertRefused(String reason) throws Exception {
        awaitReport("failed");
        assertThat((String) tracker.lastReport().get("reason")).contains(reason);
        assertThat(current()).isEqualTo("one");
    }

    @Test
    void an_assignment_without_a_subscription_is_ignored() throws Exception {
        subscribe(2, null);
        agents.push(source, "a-gift");
        tracker.release("anna/a-gift");
        rollOut("one");

        assertThat(ben().list()).hasSize(1);
        assertThat(agents.agent("ben").downloads().list()).isEmpty();
        assertThat(StoredTrees.list(agents.home("ben").resolve("store")))
                .extracting(ServedCopy::artifact)
                .containsExactly(ArtifactId.parse(APP));
    }

    @Test
    void a_tracker_that_lost_its_data_is_told_everything_again() throws Exception {
        subscribe(2, null);
        rollOut("one");
        awaitReport("live");
        tracker.forgetPeers();
        agents.tracker.people.breakStreams();

        awaitReport("live");
        assertThat(tracker.subscriptionsOf("ben"))
                .isEqualTo(List.of(Map.of("owner", "anna", "name", "app", "tag", "latest")));
    }
}
