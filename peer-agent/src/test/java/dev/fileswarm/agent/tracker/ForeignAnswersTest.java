package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.http.UnreadableAnswerException;
import dev.fileswarm.agent.tracker.presence.EventFeed;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A reverse proxy, an API gateway or a captive portal answers in the tracker's place. */
class ForeignAnswersTest {
    private static final CallPolicy ONE_TRY =
            new CallPolicy(1, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(20), Duration.ofSeconds(20));

    @AutoClose
    private FakeTracker proxy;

    @AutoClose
    private FakeTracker tracker;

    @BeforeEach
    void start() throws IOException {
        proxy = FakeTracker.start();
        tracker = FakeTracker.start();
    }

    static Stream<MockResponse> pages() {
        return Stream.of(
                page(200, "<h1>Back soon</h1>"),
                page(200, ""),
                page(200, "{\"status\":\"maintenance\"}"),
                page(200, "{\"version\":\"2\",\"data\":{\"items\":[]}}"),
                page(200, "{}"),
                page(200, "[]"),
                page(302, ""),
                page(401, "Authorization required"),
                page(403, "{\"code\":\"forbidden\"}"),
                page(404, "404 page not found"),
                page(404, "{\"code\":404,\"message\":\"no route\"}"),
                page(429, "Slow down"),
                page(500, "<h1>Internal Server Error</h1>"),
                page(502, "<h1>Bad Gateway</h1>"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void a_page_is_an_outage_for_reads_and_writes(MockResponse page) {
        proxy.interceptOutsideContract(_ -> page);
        try (TrackerClient client = client(proxy)) {
            client.useToken("token");

            assertThat(catchThrowableOfType(TrackerException.class, () -> client.contents("abcdef12", null, 10)))
                    .matches(TrackerException::isPassing);

            assertThat(catchThrowableOfType(TrackerException.class, client::info))
                    .matches(TrackerException::isPassing);
            assertThat(catchThrowableOfType(TrackerException.class, client::signOut))
                    .matches(TrackerException::isPassing);
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void requests_and_the_event_stream_go_to_the_next_tracker(MockResponse page) throws Exception {
        proxy.interceptOutsideContract(_ -> page);
        List<FeedEvent> events = new CopyOnWriteArrayList<>();
        try (TrackerClient client = client(proxy, tracker);
                EventFeed feed = EventFeed.start(client)) {
            SignOn signOn = new SignOn(client, TestSigner.fresh(), null);
            client.useToken(signOn.register(new PeerName("anna"), SignOn.ListenPorts.NONE, null)
                    .token());
            feed.listen(events::add);
            feed.wake();

            await().until(() -> events.stream().anyMatch(FeedEvent.Opened.class::isInstance));
        }
    }

    @Test
    void a_trackers_own_reason_is_reported_rather_than_a_page() {
        proxy.interceptOutsideContract(_ -> page(404, ""));
        tracker.intercept(_ -> FakeTracker.problem(503, "store-unavailable", "The store is down."));
        try (TrackerClient client = client(tracker, proxy)) {
            assertThat(catchThrowableOfType(TrackerException.class, client::info))
                    .hasMessage("The store is down.");
        }
    }

    @Test
    void a_size_limit_is_a_refusal_so_that_announcements_are_split() {
        proxy.interceptOutsideContract(_ -> page(413, "<h1>Request Entity Too Large</h1>"));
        try (TrackerClient client = client(proxy)) {
            assertThat(catchThrowableOfType(TrackerProblemException.class, client::info))
                    .matches(problem -> problem.is("too-large") && !problem.isPassing());
        }
    }

    @Test
    void plain_http_to_an_https_port_of_nginx_is_no_outage() {
        proxy.interceptOutsideContract(_ -> page(400, "The plain HTTP request was sent to HTTPS port"));
        try (TrackerClient client = client(proxy)) {
            assertThat(catchThrowableOfType(TrackerException.class, client::info))
                    .hasMessageContaining("expects https")
                    .matches(failure -> !failure.isPassing());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        308 | https://localhost/api/v1/tracker | it redirects to https://localhost:443 | use the address https://localhost:443
        301 | https://[::1]:9/api/v1/tracker   | it redirects to https://[::1]:9       | use the address https://[::1]:9
        302 | /login?ticket=secret             | /login                                | sign in
        401 | /                                | the proxy wants a login               | without a login
        403 | /                                | the proxy denies access               | let this machine reach
        511 | /                                | the network wants a login             | in a browser
        """)
    void the_error_says_what_a_proxy_wants(int status, String location, String what, String advice) {
        proxy.interceptOutsideContract(_ -> new MockResponse.Builder()
                .code(status)
                .addHeader("Location", location)
                .build());
        try (TrackerClient client = client(proxy)) {
            UnreadableAnswerException failure = catchThrowableOfType(UnreadableAnswerException.class, client::info);

            assertThat(failure).hasMessageEndingWith(what);
            assertThat(failure.advice().orElseThrow()).contains(advice);
        }
    }

    private static MockResponse page(int status, String body) {
        return new MockResponse.Builder().code(status).body(body).build();
    }

    private static TrackerClient client(FakeTracker... servers) {
        return new TrackerClient(
                Stream.of(servers)
                        .map(server -> TrackerAddress.parse(server.url()))
                        .toList(),
                TrackerProxy.DIRECT,
                ONE_TRY,
                RetryListener.NONE);
    }
}
