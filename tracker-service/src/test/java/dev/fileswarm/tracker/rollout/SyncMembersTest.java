package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SyncMembersTest extends RolloutFixture {
    @Test
    void members_see_each_others_last_reports_until_those_leave() {
        TestPeer ben = peer("ben");
        start(1, Map.of());
        report(ann, "current").is(204);
        report(ben, "behind").is(204);
        String since = members(ann).getLast().get("since").asString();
        report(ben, "behind").is(204);

        assertThat(show(members(ben), "peer", "report/state", "silent"))
                .containsExactly(ann.name() + " current false", ben.name() + " behind false");
        assertThat(members(ann).getLast().get("since").asString()).isEqualTo(since);

        ben.api().delete(path()).is(204);
        assertThat(show(members(ann), "peer")).containsExactly(ann.name());
    }

    @Test
    void a_machine_that_may_not_read_the_artifact_neither_reports_nor_is_listed() {
        TestPeer ben = peer("ben");
        start(1, Map.of());
        report(ben, "current").is(204);

        ann.api()
                .send("PUT", "/api/v1/artifacts/" + ann.name() + "/model/readers", body("readers", List.of(ann.name())))
                .is(200);

        assertThat(members(ann)).isEmpty();
        report(ben, "current").isProblem(404, "artifact-not-found");
        ben.api().get(path()).isProblem(404, "artifact-not-found");
    }

    @Test
    void reports_go_with_their_artifact_and_need_a_tag_and_a_known_state() {
        report(ann, "current").is(404);
        ann.api().get(path()).isProblem(404, "artifact-not-found"); // as for one that is hidden
        start(1, Map.of());
        report(ann, "dancing").isProblem(400, "validation-failed");
        report(ann, "paused").is(204);
        assertThat(stored("syncReports", "_id", ann.name() + "/")).isOne();

        ann.api().delete("/api/v1/artifacts/" + ann.name() + "/model").is(204);

        assertThat(stored("syncReports", "_id", ann.name() + "/")).isZero();
    }

    private Api.Answer report(TestPeer member, String state) {
        return member.api().send("PUT", path(), body("state", state, "version", 0, "hasAll", false, "keepsAll", false));
    }

    private List<JsonNode> members(TestPeer asking) {
        return asking.api()
                .get(path())
                .is(200)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private String path() {
        return "/api/v1/syncs/" + ann.name() + "/model/latest";
    }
}
