package dev.fileswarm.tracker.rollout;

import static dev.fileswarm.tracker.TestRollout.subscribe;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Subscriptions and assignments, over the wire. */
@Tag("slow")
@Tag("rollouts")
class SubscriptionsTest extends RolloutFixture {

    @Test
    void an_assignment_is_the_tag_as_its_own_route_returns_it() {
        TestPeer web = subscriber("web");
        assertThat(assignments(web)).isEmpty();

        TestVersion version = TestVersion.of(ann, "model", 1);
        version.publish().is(201);

        JsonNode assignment = assignments(web).getFirst();
        assertThat(assignment.path("move"))
                .isEqualTo(web.api().get(version.path() + "/tags/latest").json());
        assertThat(show(assignment, "phase", "attempt", "maySwitch")).isEqualTo("released 0 true");
    }

    @Test
    void a_wildcard_covers_its_tag_on_every_artifact_and_a_peer_counts_once() {
        TestPeer web = peer("web");
        String owner = ann.name();
        subscribe(web, owner.toUpperCase(Locale.ROOT) + "/*:latest", owner + "/model:latest", owner + "/b:upload")
                .is(204);
        for (String name : List.of("größe, 模型", "b", "a")) TestRollout.start(ann, name, 1, Map.of());
        TestRollout model = start(1, Map.of());
        TestRollout.start(peer("ben"), "model", 1, Map.of());

        assertThat(show(assignments(web), "move/version/name", "move/name"))
                .containsExactly("a latest", "b latest", "b upload", "größe, 模型 latest", "model latest");
        assertThat(model.read().text("subscribers")).isEqualTo("1");
    }

    @Test
    void a_request_replaces_the_whole_set_and_drops_the_reports_that_it_no_longer_covers() {
        TestPeer web = subscriber("web");
        TestRollout model = start(1, Map.of());
        TestRollout.start(ann, "data", 1, Map.of());
        model.report(web, "live");

        subscribe(web, ann.name() + "/data:latest").is(204);

        assertThat(show(assignments(web), "move/version/name")).containsExactly("data");
        assertThat(show(model.read().json(), "subscribers", "pending")).isEqualTo("0 0");
        assertThat(stored(ReportStore.REPORTS, "member", web.name())).isZero();

        subscribe(web).is(204);
        assertThat(assignments(web)).isEmpty();
        assertThat(stored(SubscriptionStore.SUBSCRIPTIONS, "member", web.name()))
                .isZero();
    }

    @Test
    void subscriptions_are_listed_by_peer_and_filtered() {
        String owner = ann.name();
        TestPeer first = peer("a");
        subscribe(first, owner + "/*:stable", owner + "/data:latest", owner + "/model:latest", "nobody/x:y")
                .is(204);
        for (int i = 0; i < 5; i++)
            subscribe(peer("b" + i), owner + "/data:latest").is(204);
        TestPeer last = subscriber("c");
        signOut(last);

        assertThat(all(ann.api(), "/api/v1/subscriptions?owner=" + owner))
                .hasSize(9)
                .doesNotHaveDuplicates();
        assertThat(show(
                        all(ann.api(), "/api/v1/subscriptions?name=model&owner=" + owner),
                        "peer",
                        "name",
                        "tag",
                        "online"))
                .containsExactly(
                        first.name() + " - stable true",
                        first.name() + " model latest true",
                        last.name() + " model latest false");
        assertThat(show(all(tracker().api(), "/api/v1/subscriptions?peer=" + first.name()), "owner"))
                .containsExactly(owner, owner, owner, "nobody");
    }

    @Test
    void a_subscription_outlives_the_owner_and_then_shows_the_new_key() {
        TestPeer web = subscriber("web");
        start(1, Map.of()).report(web, "live");

        ann.api().delete("/api/v1/peers/" + ann.name()).is(204);

        assertThat(assignments(web)).isEmpty();
        assertThat(stored(RolloutStore.ROLLOUTS, "_id", ann.name())).isZero();
        assertThat(stored(ReportStore.REPORTS, "member", web.name())).isZero();

        ann = TestPeer.registered(tracker().api(), ann.name());
        start(2, Map.of());
        assertThat(show(assignments(web), "move/version/ownerKey")).containsExactly(ann.key());
    }

    @Test
    void the_next_owner_of_a_name_inherits_no_subscription() {
        TestPeer web = subscriber("web");
        TestRollout model = start(1, Map.of());
        model.report(web, "failed");

        web.api().delete("/api/v1/peers/" + web.name()).is(204);

        assertThat(assignments(TestPeer.registered(tracker().api(), web.name())))
                .isEmpty();
        assertThat(show(model.read().json(), "subscribers", "status")).isEqualTo("0 running");
        assertThat(stored(ReportStore.REPORTS, "member", web.name())).isZero();
    }

    @Test
    void a_refused_set_leaves_the_former_one() {
        TestPeer web = subscriber("web");

        subscribe(web, "no one/model:latest").isProblem(400, "name-invalid");
        subscribe(web, "ann/.hidden:latest").isProblem(400, "validation-failed").names("name");
        subscribe(web, "ann/model:v7").isProblem(400, "validation-failed").names("tag");
        subscribe(
                        web,
                        IntStream.rangeClosed(0, 1_000)
                                .mapToObj(i -> "ann/m" + i + ":latest")
                                .toArray(String[]::new))
                .isProblem(429, "too-many");

        assertThat(show(all(web.api(), "/api/v1/subscriptions?peer=" + web.name()), "name"))
                .containsExactly("model");
    }

    @Test
    void only_a_peer_has_assignments() {
        tracker().api().get("/api/v1/assignments").isProblem(401, "not-signed-in");
        tracker().api().as(tracker().operatorToken()).get("/api/v1/assignments").isProblem(403, "not-allowed");
    }

    private static List<JsonNode> assignments(TestPeer peer) {
        return all(peer.api(), "/api/v1/assignments");
    }
}
