package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestVersion;
import dev.fileswarm.tracker.artifact.TagId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A tag's recent moves and their outcomes, over the wire. */
@Tag("slow")
@Tag("rollouts")
class MoveHistoryTest extends RolloutFixture {
    @Test
    void a_move_is_good_if_it_was_released_and_became_live_more_often_than_it_failed() {
        start(1, Map.of());
        TestPeer one = subscriber("a");
        TestPeer two = subscriber("b");
        TestPeer three = subscriber("c");
        TestRollout mostlyLive = start(2, Map.of());
        mostlyLive.report(one, "live");
        mostlyLive.report(two, "live");
        mostlyLive.report(three, "failed");
        TestRollout tied = start(3, Map.of());
        tied.report(one, "live");
        tied.report(two, "failed");
        start(4, Map.of()).report(one, "downloading");
        start(5, Map.of("canary", "100%")).report(one, "live");
        start(6, Map.of("together", "true")).report(one, "failed");

        // Version 1 had subscribers by the time that it was superseded.
        assertThat(outcomes())
                .containsExactly("6 failed", "5 unfinished", "4 unfinished", "3 failed", "2 good", "1 unfinished");
    }

    @Test
    void a_move_keeps_its_signature_and_signer_and_is_good_without_subscribers() {
        start(1, Map.of("previous", "7"));
        String signature = ann.api().get(artifact() + "/tags/latest").text("signature");
        start(2, Map.of());

        assertThat(show(moves().getLast(), "counter", "attributes/previous", "signature", "signer", "outcome"))
                .isEqualTo("2 7 " + signature + " " + ann.name() + " good");
    }

    @Test
    void a_hook_that_ends_after_the_next_move_counts_once_it_has_succeeded() {
        TestPeer web = subscriber("web");
        start(1, Map.of()).report(web, "staged", "liveVersion", 1);
        TestRollout next = start(2, Map.of());

        next.report(web, "waiting", "liveVersion", 1);
        assertThat(outcomes()).containsExactly("2 unfinished", "1 unfinished");

        next.report(web, "failed", "liveVersion", 1);
        assertThat(outcomes()).containsExactly("2 failed", "1 good");
    }

    @Test
    void a_subscriber_whose_hook_has_not_confirmed_its_version_does_not_run_it() {
        TestPeer web = subscriber("web");
        start(1, Map.of()).report(web, "failed", "liveVersion", 1, "confirmed", false);
        assertThat(show(moves(), "live", "failed", "outcome")).containsExactly("0 1 failed");

        TestRollout next = start(2, Map.of());
        next.report(web, "staged", "liveVersion", 1, "confirmed", false);
        assertThat(outcomes()).containsExactly("2 unfinished", "1 failed");

        next.report(web, "staged", "liveVersion", 1, "confirmed", true);
        assertThat(outcomes()).containsExactly("2 unfinished", "1 good");
    }

    @Test
    void a_failure_outlasts_its_subscriber_and_ends_with_a_successful_retry() {
        TestPeer web = subscriber("web");
        start(1, Map.of()).report(web, "failed");
        TestRollout.subscribe(web).is(204);
        TestRollout second = start(2, Map.of());
        TestPeer db = subscriber("db");
        second.report(db, "failed");
        assertThat(outcomes()).containsExactly("2 failed", "1 failed");

        second.retry(ann.api()).is(200);
        second.report(db, "live", "attempt", 1);

        assertThat(outcomes()).containsExactly("2 good", "1 failed");
    }

    @Test
    void a_later_subscriber_that_starts_with_a_version_counts_among_its_subscribers() {
        start(1, Map.of());
        start(2, Map.of("canary", "1")).report(subscriber("new"), "staged", "liveVersion", 1);

        assertThat(show(moves().getLast(), "live", "subscribers", "outcome")).isEqualTo("1 1 good");
    }

    @Test
    void a_version_stays_good_when_a_subscriber_is_ahead_of_a_restored_tracker() {
        TestPeer web = subscriber("web");
        TestRollout restored = start(1, Map.of());
        restored.report(web, "live", "liveVersion", 1);
        tracker().bean(MoveHistory.class).record(TagId.parse(key()));

        restored.report(web, "failed", "liveVersion", 2, "highestCounter", restored.counter() + 1);

        assertThat(outcomes()).containsExactly("1 good");
    }

    @Test
    void a_version_stays_good_while_its_subscriber_restarts() {
        TestPeer web = subscriber("web");
        TestRollout rollout = start(1, Map.of());
        rollout.report(web, "live", "liveVersion", 1);
        tracker().bean(MoveHistory.class).record(TagId.parse(key()));

        rollout.report(web, "waiting", "liveVersion", 1);

        assertThat(outcomes()).containsExactly("1 good");
    }

    @Test
    void the_last_good_move_outlasts_any_number_of_failures() {
        TestPeer web = subscriber("web");
        start(1, Map.of()).report(web, "live");
        for (int number = 2; number <= HistoryDocument.RECENT_MOVES + 3; number++)
            start(number, Map.of()).report(web, "failed");

        assertThat(outcomes()).hasSize(HistoryDocument.RECENT_MOVES + 1).endsWith("4 failed", "1 good");
    }

    @Test
    void a_removed_version_is_marked_and_the_history_goes_with_its_tag() {
        start(1, Map.of());
        start(2, Map.of());
        ann.api().delete(artifact() + "/versions/1").is(204);
        assertThat(show(moves(), "version", "removed")).containsExactly("2 false", "1 true");

        ann.api().delete(artifact() + "/tags/latest").is(204);

        assertThat(stored(HistoryDocument.COLLECTION, "_id", key())).isZero();
        ann.api().get(movesPath()).is(404);
    }

    private String key() {
        return ann.name() + "/model:latest";
    }

    private String artifact() {
        return TestVersion.path(ann.name(), "model");
    }

    private String movesPath() {
        return "/api/v1/rollouts/" + ann.name() + "/model/latest/moves";
    }

    private List<JsonNode> moves() {
        return ann.api()
                .get(movesPath())
                .is(200)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private List<String> outcomes() {
        return show(moves(), "version", "outcome");
    }
}
