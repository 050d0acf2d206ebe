package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

@NullMarked
class ContractViolationsTest {
    @AutoClose
    private final FakeTracker tracker = FakeTracker.start();

    ContractViolationsTest() throws IOException {}

    @Test
    void closing_reports_a_violation_that_the_client_did_not_notice() throws IOException {
        assertThat(get("tracker?colour=red")).isEqualTo(200);

        assertThatThrownBy(tracker::close)
                .hasMessageContaining("request GET /api/v1/tracker?colour=red: parameter colour is unknown");
    }

    @Test
    void the_answers_of_the_fake_are_checked_also_during_an_unchecked_interception() throws IOException {
        tracker.addPeer("anna", null, true).name = null;
        tracker.interceptOutsideContract(request -> null);
        get("peers/anna");

        assertThat(tracker.violations.take()).singleElement().asString().contains("answer 200", "/name");
    }

    @Test
    void a_request_without_its_token_is_refused_even_if_an_interception_accepts_it() throws IOException {
        assertThat(get("assignments")).isEqualTo(401);

        tracker.intercept(request -> FakeTracker.json(200, "application/json", Map.of()));
        assertThat(get("assignments")).isEqualTo(401);
    }

    @Test
    void a_crash_of_the_fake_is_reported() throws IOException {
        assertThat(get("peers?after=x")).isEqualTo(500);

        assertThat(tracker.violations.take()).singleElement().asString().contains("NumberFormatException");
    }

    @Test
    void an_unchecked_interception_exempts_neither_requests_nor_the_next_interception() throws IOException {
        tracker.interceptOutsideContract(request -> FakeTracker.problem(404, "not-found", "No such path."));
        get("peers?colour=red");
        assertThat(tracker.violations.take()).singleElement().asString().startsWith("request");

        tracker.intercept(request -> FakeTracker.problem(404, "not-found", "No such path."));
        get("peers");
        assertThat(tracker.violations.take()).singleElement().asString().startsWith("answer 404");
    }

    @Test
    void only_the_offending_test_fails_when_a_class_shares_its_tracker() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(Sample.class))
                                .configurationParameter(
                                        "junit.jupiter.conditions.deactivate", "org.junit.*DisabledCondition")
                                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                                .build(),
                        results);

        assertThat(results.getSummary().getTestsSucceededCount()).isOne();
        assertThat(results.getSummary().getFailures()).singleElement().satisfies(failure -> {
            assertThat(failure.getTestIdentifier().getDisplayName()).isEqualTo("offends()");
            assertThat(failure.getException()).hasMessageContaining("event weather");
        });
    }

    private int get(String target) throws IOException {
        var connection = (HttpURLConnection)
                URI.create(tracker.url() + "/api/v1/" + target).toURL().openConnection(Proxy.NO_PROXY);
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Disabled("Fails on purpose; the enclosing class runs it")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class Sample {
        @AutoClose
        private final FakeTracker shared = FakeTracker.start();

        Sample() throws IOException {}

        @Test
        void offends() {
            shared.people.emit("weather", Map.of());
        }

        @Test
        void declares_its_violation() {
            shared.people.emitOutsideContract("weather", Map.of());
        }
    }
}
