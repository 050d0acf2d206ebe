package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrackerProblemsTest {
    @Test
    void an_ended_session_is_explained_without_http_headers() {
        AgentException error = TrackerProblems.of(new TrackerProblemException(
                401, "not-signed-in", "Send 'Authorization: Bearer TOKEN'.", List.of(), 0, null, null));

        assertThat(error).hasMessage("the agent is not signed in");
        assertThat(error.code()).isEqualTo("not-signed-in");
    }
}
