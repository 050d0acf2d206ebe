package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ArchivesTest extends RolloutFixture {
    @Test
    void an_archive_gets_assignments_and_has_no_part_in_a_rollout() {
        TestPeer vault = archive(body("owner", ann.name()));
        TestRollout rollout = start(1, Map.of("canary", "1"));
        rollout.report(vault, "live");
        report(vault).is(204);

        assertThat(show(all(vault.api(), "/api/v1/assignments"), "move/name")).containsExactly("latest", "upload");
        assertThat(show(rollout.read().json(), "phase", "subscribers")).isEqualTo("canary 0");
        assertThat(archives()).containsExactly("- archived");
        assertThat(stored(SubscriptionStore.SUBSCRIPTIONS, "keys", ann.name())).isZero();
    }

    @Test
    void an_archive_by_name_takes_precedence_over_a_wildcard() {
        TestPeer vault =
                archive(body("owner", ann.name()), body("owner", ann.name(), "name", "model", "tag", "upload"));
        start(1, Map.of());

        assertThat(show(all(vault.api(), "/api/v1/assignments"), "move/name")).containsExactly("upload");
        assertThat(archives()).containsExactly("upload -");
    }

    @Test
    void subscriptions_without_archives_end_the_former_ones() {
        TestPeer vault = archive(body("owner", ann.name()));
        start(1, Map.of());
        report(vault).is(204);
        assertThat(stored("archiveReports", "_id", vault.name() + "@")).isOne();

        TestRollout.subscribe(vault).is(204);

        report(vault).isProblem(403, "not-allowed");
        assertThat(archives()).isEmpty();
        assertThat(stored("archiveReports", "_id", vault.name() + "@")).isZero();
    }

    @Test
    void another_reader_sees_that_an_archive_has_failed_but_not_why() {
        TestPeer vault = archive(body("owner", ann.name()));
        start(1, Map.of());
        String reason = "role/backup may not write to s3://acme-vault";
        vault.api()
                .send("PUT", path(), body("versions", List.of(body("number", 1, "state", "failed", "reason", reason))))
                .is(204);

        assertThat(ann.api().get(path()).is(200).json().toString()).contains(reason);
        assertThat(vault.api().get(path()).is(200).json().toString()).contains(reason);
        assertThat(peer("web").api().get(path()).is(200).json().toString())
                .contains("failed")
                .doesNotContain("acme-vault");
    }

    @Test
    void only_an_archive_can_follow_all_tags() {
        TestRollout.subscribe(peer("web"), ann.name() + "/model:*").isProblem(400, "validation-failed");
    }

    private TestPeer archive(Object... entries) {
        TestPeer peer = peer("vault");
        peer.api()
                .send("PUT", "/api/v1/subscriptions", body("items", List.of(), "archives", List.of(entries)))
                .is(204);
        return peer;
    }

    private Api.Answer report(TestPeer archive) {
        return archive.api().send("PUT", path(), body("versions", List.of(body("number", 1, "state", "archived"))));
    }

    private List<String> archives() {
        return show(
                ann.api().get(path()).is(200).json().path("items").valueStream().toList(), "tag", "versions/0/state");
    }

    private String path() {
        return "/api/v1/archives/" + ann.name() + "/model";
    }
}
