package dev.fileswarm.tracker.limit;

import static dev.fileswarm.tracker.Api.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is too much is refused with a time to come back, and only for whom it is too much. */
@Tag("slow")
@Tag("tracker")
class LimitsTest {
    /** Few enough that they are used up faster than they come back, however slow the machine is. */
    private static final int SIGN_INS = 60;

    private static final int MANY = 1_000;

    private static TestTracker tracker;

    @BeforeAll
    static void startWithLimitsThatCanBeReached() {
        tracker = TestTracker.start(Map.of(
                "fileswarm.limits.sign-ins-per-address",
                SIGN_INS,
                "fileswarm.limits.sign-ins-per-name",
                SIGN_INS / 3,
                "fileswarm.limits.offers-per-peer",
                5,
                "fileswarm.limits.holdings-per-peer",
                5,
                "fileswarm.limits.messages-per-sender",
                5,
                "fileswarm.limits.broadcasts-per-sender",
                2,
                "fileswarm.limits.body-bytes-per-address",
                3 << 20,
                "fileswarm.access.trusted-proxies",
                "127.0.0.1"));
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    /** Behind the trusted proxy that all tests are, so that each has addresses of its own. */
    private static Api from(String address) {
        return tracker.api().with("X-Forwarded-For", address);
    }

    private static Api.Answer register(Api api, String name) {
        return api.post("/api/v1/peers", body("name", name));
    }

    /** Repeats the call until it is refused, by this limit and with a time to come back. */
    private static void isRefusedSooner(String limit, Supplier<Api.Answer> call) {
        Api.Answer answer = call.get();
        for (int i = 1; i < MANY && answer.status() != 429; i++) answer = call.get();
        isOver(limit, answer);
    }

    private static void isOver(String limit, Api.Answer answer) {
        answer.isProblem(429, "too-many");
        assertThat(answer.text("detail")).contains("(" + limit + ")");
        boolean isQuota = Stream.of(Quota.values()).map(Limits::nameOf).anyMatch(limit::equals);
        assertThat(answer.json().path("quota").asString("")).isEqualTo(isQuota ? limit : "");
        assertThat(Integer.parseInt(answer.header("Retry-After"))).isBetween(1, limit.endsWith("-per-peer") ? 600 : 60);
    }

    @Test
    void a_thousand_registrations_from_one_address_are_too_many_and_others_still_get_in() {
        Api flooder = from("203.0.113.1");
        int accepted = 0;
        Api.Answer refused = null;
        for (int i = 0; i < MANY; i++) {
            Api.Answer answer = register(flooder, "flood-" + i);
            if (answer.status() == 201) accepted++;
            else refused = answer.isProblem(429, "too-many");
        }
        assertThat(accepted).isBetween(SIGN_INS, MANY - 1);
        assertThat(refused).isNotNull();
        isOver("sign-ins-per-address", refused);
        register(from("203.0.113.2"), "somebody-else").is(201);
        flooder.get("/api/v1/peers?limit=1").is(200);
        await("the flooder may register again after a while")
                .until(() -> register(flooder, "later").status() == 201);
    }

    @Test
    void signing_in_under_many_names_counts_like_registering() {
        Api api = from("203.0.113.3");
        AtomicInteger name = new AtomicInteger();
        isRefusedSooner(
                "sign-ins-per-address",
                () -> api.post(
                        "/api/v1/sessions",
                        body("name", "n" + name.incrementAndGet(), "nonce", "x", "signature", "x")));

        // One sign-in a second trickles back. A budget of their own would admit all of these registrations.
        Stream<Api.Answer> registrations =
                IntStream.range(0, SIGN_INS / 2).mapToObj(i -> register(api, "too-late-" + i));
        isOver(
                "sign-ins-per-address",
                registrations
                        .filter(answer -> answer.status() != 201)
                        .findFirst()
                        .orElseThrow());
    }

    @Test
    void guessing_at_one_name_is_limited_where_it_comes_from_and_does_not_lock_its_owner_out() {
        TestPeer ann = TestPeer.unregistered(from("203.0.113.10"), "ann-limited");
        ann.register(42_000, 0).is(201);
        TestPeer thief = ann.at(from("203.0.113.11")).withOtherKey();
        Map<String, Object> forged = thief.signIn("sign-in", thief.challenge("sign-in"), 0, 0);
        Api thiefApi = from("203.0.113.11");
        isRefusedSooner("sign-ins-per-name", () -> thiefApi.post("/api/v1/sessions", forged));
        ann.signIn(42_000, 0).is(201);
        register(thiefApi, "another-name").is(201);
    }

    @Test
    void the_addresses_of_one_ipv6_site_count_as_one() {
        AtomicInteger host = new AtomicInteger();
        isRefusedSooner("sign-ins-per-address", () -> {
            int number = host.incrementAndGet();
            return register(from("2001:db8::" + Integer.toHexString(number)), "six-" + number);
        });
        register(from("2001:db8:0:1::1"), "six-next-door").is(201);
    }

    @Test
    void a_forwarded_address_from_whom_nobody_trusts_counts_for_nothing() {
        try (TestTracker plain = TestTracker.start(
                Map.of("fileswarm.limits.sign-ins-per-address", 2, "fileswarm.limits.requests-per-address", 20))) {
            AtomicInteger host = new AtomicInteger();
            Supplier<Api> elsewhere = () -> plain.api().with("X-Forwarded-For", "203.0.113." + host.incrementAndGet());
            for (int i = 0; i < 2; i++) register(elsewhere.get(), "p" + i).is(201);
            isOver("sign-ins-per-address", register(elsewhere.get(), "p2"));
            isRefusedSooner("requests-per-address", () -> elsewhere.get().get("/api/v1/tracker"));
        }
    }

    @Test
    void a_peer_has_so_many_offers_and_repeating_one_is_always_fine() {
        TestPeer ann = TestPeer.registered(from("203.0.113.20"), TestPeer.freshName("ann"));
        List<Map<String, Object>> offers = IntStream.range(0, 6)
                .mapToObj(i -> body("content", TestContents.fresh(5), "name", "f" + i))
                .toList();
        ann.api().post("/api/v1/offers", body("offers", offers.subList(0, 5))).is(200);
        isOver("offers-per-peer", ann.api().post("/api/v1/offers", body("offers", offers)));
        ann.api().post("/api/v1/offers", body("offers", offers.subList(0, 5))).is(200);
        String first = (String) offers.getFirst().get("content");
        ann.api().delete("/api/v1/offers?content=" + first).is(204);
        ann.api().post("/api/v1/offers", body("offers", offers.subList(1, 6))).is(200);
    }

    @Test
    void a_peer_has_so_many_holdings() {
        TestPeer ann = TestPeer.registered(from("203.0.113.21"), TestPeer.freshName("ann"));
        List<Map<String, Object>> six = IntStream.range(0, 6)
                .mapToObj(i -> body("content", TestContents.fresh(5), "complete", true))
                .toList();
        announce(ann, 1, six.subList(0, 5)).is(200);
        isOver("holdings-per-peer", announce(ann, 2, six));
        announce(ann, 3, six.subList(0, 5)).is(200);
    }

    @Test
    void withdrawn_holdings_make_room_at_once() {
        TestPeer ann = TestPeer.registered(from("203.0.113.22"), TestPeer.freshName("ann"));
        List<Map<String, Object>> held = holdings(7);
        announce(ann, 1, held.subList(0, 5)).is(200);

        announce(ann, 2, List.of(gone(held.get(0)))).is(200);
        announce(ann, 3, List.of(held.get(5))).is(200);
        announce(ann, 4, List.of(held.get(6), gone(held.get(1)))).is(200);

        isOver("holdings-per-peer", announce(ann, 5, List.of(held.get(0))));
    }

    @Test
    void the_holdings_that_fit_are_stored_and_those_of_an_earlier_run_make_room() {
        TestPeer ann = TestPeer.registered(from("203.0.113.23"), TestPeer.freshName("ann"));
        List<Map<String, Object>> six = holdings(6);

        isOver("holdings-per-peer", announce(ann, 1, six));

        ann.api()
                .get("/api/v1/contents/" + six.get(4).get("content") + "/holders")
                .is(200);
        ann.api()
                .get("/api/v1/contents/" + six.get(5).get("content") + "/holders")
                .is(404);
        ann.api()
                .post(
                        "/api/v1/announcements",
                        body("epoch", 2, "sequence", 1, "full", true, "announcements", holdings(5)))
                .is(200);
    }

    @Test
    void the_member_and_the_operator_see_that_a_quota_is_nearly_used_up() {
        TestPeer ann = TestPeer.registered(from("203.0.113.24"), TestPeer.freshName("ann"));
        FunctionCounter warnings = tracker.bean(MeterRegistry.class)
                .get("fileswarm.quota.warnings")
                .tag("quota", "holdings-per-peer")
                .functionCounter();
        double before = warnings.count();

        announce(ann, 1, holdings(3)).is(200);
        assertThat(warnings.count()).isEqualTo(before);
        announce(ann, 2, holdings(1)).is(200);

        assertThat(warnings.count()).isEqualTo(before + 1);
        assertThat(ann.api()
                        .get("/api/v1/sessions/current/quotas")
                        .is(200)
                        .json()
                        .toString())
                .contains(
                        "{\"name\":\"holdings-per-peer\",\"used\":4,\"limit\":5}",
                        "offers-per-peer",
                        "versions-per-peer",
                        "artifacts-per-peer");
    }

    private static List<Map<String, Object>> holdings(int count) {
        return Stream.generate(() -> body("content", TestContents.fresh(5), "complete", true))
                .limit(count)
                .toList();
    }

    private static Map<String, Object> gone(Map<String, Object> holding) {
        return body("content", holding.get("content"), "gone", true);
    }

    private static Api.Answer announce(TestPeer peer, long sequence, List<Map<String, Object>> holdings) {
        return peer.api()
                .post("/api/v1/announcements", body("epoch", 1, "sequence", sequence, "announcements", holdings));
    }

    @Test
    void a_sender_has_so_many_messages_a_minute_and_fewer_to_everybody() {
        TestPeer ann = TestPeer.registered(from("203.0.113.40"), TestPeer.freshName("ann"));
        TestPeer bob = TestPeer.registered(from("203.0.113.41"), TestPeer.freshName("bob"));
        isRefusedSooner(
                "messages-per-sender",
                () -> ann.api().post("/api/v1/messages", body("to", bob.name(), "text", "hello")));
        bob.api()
                .post("/api/v1/messages", body("to", ann.name(), "text", "slowly"))
                .is(201);
        isRefusedSooner("broadcasts-per-sender", () -> ann.api().post("/api/v1/broadcasts", body("text", "hello")));
    }

    @Test
    void bytes_of_bodies_are_counted_however_many_requests_they_come_in() {
        Api api = from("203.0.113.30");
        Api member = TestPeer.registered(api, TestPeer.freshName("ann")).api();
        String large = "{\"offers\":\"" + "x".repeat(1_000_000) + "\"}";
        isRefusedSooner("body-bytes-per-address", () -> {
            Api.Answer answer = member.post("/api/v1/offers", large);
            return answer.status() == 429 ? answer : api.get("/api/v1/tracker");
        });
        api.get("/api/v1/tracker").is(200);
    }
}
