package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.FakeTracker;
import java.nio.file.Path;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network that answers everybody's calls itself until somebody has signed in at its page. */
class CaptivePortalTest {
    @TempDir
    Path home;

    private FakeTracker tracker;

    @BeforeEach
    void start() throws Exception {
        tracker = FakeTracker.start();
    }

    @AfterEach
    void end() {
        tracker.close();
    }

    private void answerWithPage() {
        tracker.interceptOutsideContract(request -> new MockResponse.Builder()
                .code(302)
                .addHeader("Location", "http://portal.example/")
                .addHeader("Content-Type", "text/html")
                .body("<html>Welcome</html>")
                .build());
    }

    @Test
    void an_agent_that_knows_its_cluster_starts_there_and_is_online_once_the_tracker_answers() throws Exception {
        TestAgent.start(home, "anna", tracker.url()).close();
        answerWithPage();
        try (TestAgent anna = TestAgent.start(home, "anna", tracker.url())) {
            assertThat(anna.agent.isOnline()).isFalse();
            tracker.intercept(request -> null);
            TestAgent.until("online", anna.agent::isOnline);
        }
    }

    @Test
    void one_that_knows_none_is_told_that_no_tracker_answers() {
        answerWithPage();
        assertThatThrownBy(() -> TestAgent.start(home, "anna", tracker.url()))
                .isInstanceOf(AgentException.class)
                .hasMessageContaining("unexpected response from");
    }
}
