package dev.fileswarm.tracker.event;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What the tracker tells a closed holder, and what it tells others about it. */
@Tag("slow")
@Tag("tracker")
class DialBackTest {
    private final TestTracker tracker = TestTracker.shared();
    private final String content = TestContents.ofChunks(3);
    private final TestPeer laptop = peer("laptop");
    private final TestPeer ben = peer("ben");

    @BeforeEach
    void theLaptopHoldsTheContentAtAPortWhereItsKeyDoesNotAnswer() {
        laptop.signIn(tracker.url().getPort(), 0).is(201);
        laptop.api()
                .post(
                        "/api/v1/announcements",
                        body(
                                "epoch",
                                1,
                                "sequence",
                                1,
                                "announcements",
                                List.of(body("content", content, "complete", true))))
                .is(200);
    }

    @Test
    void a_closed_holder_hears_of_a_downloader_at_any_tracker_but_not_of_the_content() {
        report(laptop, body("localHosts", List.of(), "probe", true));
        try (EventClient stream = EventClient.open(TestTracker.sharedSibling().url(), laptop.token())) {
            assertThat(addressesSeenBy(ben).at("/0/closed").asBoolean()).isTrue();

            EventClient.Event event = stream.await("dial-back", _ -> true);
            assertThat(event.text("key")).isEqualTo(ben.key());
            assertThat(event.data().at("/addresses/0/tcpPort").asInt()).isEqualTo(42_000);
            assertThat(event.data().toString()).doesNotContain(content);
        }
    }

    @Test
    void a_block_in_either_direction_prevents_the_request() {
        report(laptop, body("localHosts", List.of()));
        TestPeer blocker = peer("blocker");
        TestPeer blocked = peer("blocked");
        blocker.api().put("/api/v1/blocks/" + laptop.name()).is(201);
        laptop.api().put("/api/v1/blocks/" + blocked.name()).is(201);
        try (EventClient stream = EventClient.open(tracker.url(), laptop.token())) {
            List.of(blocker, blocked, ben).forEach(this::addressesSeenBy);

            stream.await("dial-back", event -> event.text("name").equals(ben.name()));
            assertThat(stream.all("dial-back")).hasSize(1);
        }
    }

    @Test
    void local_addresses_are_private_ones_and_last_until_the_next_sign_in() {
        report(
                laptop,
                body(
                        "localHosts",
                        List.of("192.168.1.20", "203.0.113.5", "fe80::1", "example.org"),
                        "localPort",
                        7400));
        laptop.api()
                .send("PUT", "/api/v1/peers/" + laptop.name() + "/status", body("site", "rome"))
                .is(204);
        assertThat(addressesSeenBy(ben).findValuesAsString("host")).containsExactly("192.168.1.20", "127.0.0.1");
        assertThat(addressesSeenBy(ben).at("/0/tcpPort").asInt()).isEqualTo(7400);

        laptop.signIn(42_000, 0).is(201);
        assertThat(addressesSeenBy(ben).findValuesAsString("host")).containsExactly("127.0.0.1");
    }

    @Test
    void a_member_at_another_public_address_gets_no_local_addresses() {
        report(laptop, body("localHosts", List.of("192.168.1.20")));
        TestPeer remote = TestPeer.registered(
                TestTracker.sharedSibling().api().with("X-Forwarded-For", "203.0.113.9"), TestPeer.freshName("remote"));

        Api.Answer seen = tracker.api()
                .as(remote.token())
                .get("/api/v1/peers/" + laptop.name())
                .is(200);
        assertThat(seen.json().findValuesAsString("host")).containsExactly("127.0.0.1");
    }

    @Test
    void a_report_is_for_the_own_machine_and_an_unprivileged_port() {
        ben.api().send("PUT", route(laptop), body("localHosts", List.of())).isProblem(403, "not-allowed");
        ben.api()
                .send("PUT", route(ben), body("localHosts", List.of(), "localPort", 80))
                .names("localPort");
    }

    @Test
    void another_tracker_reads_the_request_from_the_feed() {
        FeedEvent request = new FeedEvent.DialBack(new PeerName("ben"), List.of(new PeerName("laptop")));
        assertThat(FeedCodec.decode(FeedCodec.encode(request))).isEqualTo(request);
    }

    private JsonNode addressesSeenBy(TestPeer viewer) {
        return viewer.api()
                .get("/api/v1/contents/" + content + "/holders")
                .is(200)
                .json()
                .at("/holders/0/addresses");
    }

    private static void report(TestPeer peer, Map<String, Object> report) {
        peer.api().send("PUT", route(peer), report).is(200);
    }

    private static String route(TestPeer peer) {
        return "/api/v1/peers/" + peer.name() + "/connectivity";
    }

    private TestPeer peer(String name) {
        return TestPeer.registered(tracker.api(), TestPeer.freshName(name));
    }
}
