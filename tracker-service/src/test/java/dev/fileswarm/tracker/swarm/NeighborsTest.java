package dev.fileswarm.tracker.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@NullMarked
class NeighborsTest {
    private final Api api = TestTracker.shared().api();
    private final String content = TestContents.ofChunks(9);
    private final String path = "/api/v1/contents/" + content + "/neighbors";

    @Test
    void the_four_earliest_downloads_import_in_whatever_order_they_ask() {
        List<TestPeer> all = IntStream.range(0, 5).mapToObj(_ -> peerIn("oslo")).toList();
        List<String> names = all.stream().map(TestPeer::name).toList();
        for (int i = 4; i >= 0; i--) join(all.get(i), "a", i);
        assertThat(texts(join(all.getLast(), "a", 4), "importers")).isEqualTo(names.subList(0, 4));

        all.getFirst().api().delete("/api/v1/sessions/current").is(204);

        assertThat(texts(join(all.getLast(), "a", 4), "importers")).isEqualTo(names.subList(1, 5));
    }

    @Test
    void other_sites_other_selections_and_blockers_get_no_share() {
        TestPeer ann = peerIn("oslo");
        TestPeer remote = peerIn("rome");
        TestPeer partial = peerIn("oslo");
        TestPeer blocker = peerIn("oslo");
        join(remote, "a", 1);
        join(partial, "b", 1);
        join(blocker, "a", 1);
        blocker.api().put("/api/v1/blocks/" + ann.name()).is(201);

        JsonNode answer = join(ann, "a", 2, remote.name(), partial.name(), blocker.name(), "nobody");

        assertThat(texts(answer, "importers")).containsExactly(ann.name());
        assertThat(texts(answer, "peers")).containsExactly(partial.name());
        assertThat(answer.path("fetchers")).isEmpty();
    }

    @Test
    void a_machine_without_a_site_has_no_neighbors() {
        JsonNode answer = join(TestPeer.registered(api, TestPeer.freshName("ann")), "a", 1);

        assertThat(answer.has("site")).isFalse();
        assertThat(answer.path("importers")).isEmpty();
    }

    @Test
    void an_importer_hears_of_the_holders_in_its_site_only() {
        TestPeer near = peerIn("oslo");
        for (TestPeer holder : List.of(near, peerIn("rome")))
            SwarmTest.announce(holder, SwarmTest.request(1, 1, SwarmTest.complete(content)))
                    .is(200);

        assertThat(join(peerIn("oslo"), "a", 1).path("holders"))
                .map(holder -> holder.path("name").asString())
                .containsExactly(near.name());
    }

    private TestPeer peerIn(String site) {
        TestPeer peer = TestPeer.registered(api, TestPeer.freshName(site));
        peer.api()
                .send("PUT", "/api/v1/peers/" + peer.name() + "/status", Api.body("site", site))
                .is(204);
        return peer;
    }

    private JsonNode join(TestPeer peer, String selection, long startedAtMillis, String... peers) {
        return peer.api()
                .post(
                        path,
                        Api.body("selection", selection, "startedAtMillis", startedAtMillis, "peers", List.of(peers)))
                .is(200)
                .json();
    }

    private static List<String> texts(JsonNode answer, String field) {
        return answer.path(field).valueStream().map(JsonNode::asString).toList();
    }
}
