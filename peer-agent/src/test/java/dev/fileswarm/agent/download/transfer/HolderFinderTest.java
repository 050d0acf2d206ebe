package dev.fileswarm.agent.download.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.swarm.download.engine.Source;
import dev.fileswarm.agent.swarm.download.engine.SourcesUnavailableException;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.machine.PeerEndpoint;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Instant;
import java.util.List;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Headers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HolderFinderTest {
    private static final ContentId CONTENT = ContentId.parse("ab".repeat(32) + "-300000");
    private static final ChunkSet MISSING = ChunkSet.none(2);

    private final TrackerClient nobody = new TrackerClient(
            List.of(TrackerAddress.parse("http://127.0.0.1:1")),
            TrackerProxy.DIRECT,
            CallPolicy.QUICK,
            RetryListener.NONE);

    @AfterEach
    void end() {
        nobody.close();
    }

    @Test
    void with_the_tracker_away_whoever_last_offered_it_is_asked() throws Exception {
        PeerInfo anna = new PeerInfo(
                new PeerName("anna"),
                PeerIdentity.generate().key(),
                true,
                Instant.EPOCH,
                Instant.EPOCH,
                List.of(new PeerEndpoint("192.0.2.1", 55_000, 0)));
        HolderFinder finder = new HolderFinder(
                nobody, new PeerName("ben"), List::of, content -> content.equals(CONTENT) ? List.of(anna) : List.of());

        List<Source> found = finder.find(CONTENT, MISSING);

        assertThat(found).singleElement().satisfies(source -> {
            assertThat(source.name()).isEqualTo(anna.name());
            assertThat(source.key()).isEqualTo(anna.key());
            assertThat(source.addresses()).hasSize(1);
        });
    }

    @Test
    void with_the_tracker_away_and_nobody_known_that_is_said() {
        HolderFinder finder = new HolderFinder(nobody, new PeerName("ben"), List::of, content -> List.of());

        assertThatThrownBy(() -> finder.find(CONTENT, MISSING)).isInstanceOf(SourcesUnavailableException.class);
    }

    @Test
    void those_who_fetch_it_too_are_sources_besides_its_holders() throws Exception {
        String anna = entry("anna", ", \"complete\": true, \"held\": 2");
        assertThat(findAt(
                        answer("{\"holders\": [" + anna + "], \"available\": true}"),
                        answer("{\"fetchers\": [" + entry("anna", "") + ", " + entry("carl", "") + "]}")))
                .extracting(source -> source.name().value(), Source::isHolder)
                .containsExactly(tuple("anna", true), tuple("carl", false));
    }

    @Test
    void the_holders_are_enough_if_the_request_for_fetchers_fails() throws Exception {
        String anna = entry("anna", ", \"complete\": true, \"held\": 2");
        assertThat(findAt(
                        answer("{\"holders\": [" + anna + "], \"available\": true}"),
                        new MockResponse(404, Headers.of("content-type", "application/problem+json"), """
                                {"type": "urn:fileswarm:problem:not-found", "title": "No such path", "status": 404,
                                 "code": "not-found"}""")))
                .extracting(source -> source.name().value())
                .containsExactly("anna");
    }

    private static List<Source> findAt(MockResponse holders, MockResponse fetchers) throws Exception {
        try (MockWebServer server = new MockWebServer()) {
            server.setDispatcher(new Dispatcher() {
                @Override
                public MockResponse dispatch(RecordedRequest request) {
                    return switch (request.getTarget().replaceAll(".*/", "")) {
                        case "holders?limit=50" -> holders;
                        case "fetchers?limit=20" -> fetchers;
                        default -> new MockResponse(500, Headers.of(), "");
                    };
                }
            });
            server.start();
            TrackerAddress address = TrackerAddress.parse("http://127.0.0.1:" + server.getPort());
            try (TrackerClient tracker =
                    new TrackerClient(List.of(address), TrackerProxy.DIRECT, CallPolicy.QUICK, RetryListener.NONE)) {
                return new HolderFinder(tracker, new PeerName("ben"), List::of, content -> List.of())
                        .find(CONTENT, MISSING);
            }
        }
    }

    private static MockResponse answer(String json) {
        return new MockResponse(200, Headers.of("content-type", "application/json"), json);
    }

    private static String entry(String name, String more) {
        return """
                {"name": "%s", "key": "%s", "addresses": [{"host": "192.0.2.1", "tcpPort": 55000, "udpPort": 0}]%s}""".formatted(name, PeerIdentity.generate().key(), more);
    }
}
