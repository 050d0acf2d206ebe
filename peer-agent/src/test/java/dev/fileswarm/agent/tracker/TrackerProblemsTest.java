package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.AgentException.Kind;
import dev.fileswarm.agent.service.error.TrackerCaller;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackerProblemsTest {
    @Test
    void an_ended_session_is_explained_without_http_headers() {
        AgentException error = TrackerProblems.of(new TrackerProblemException(
                401, "not-signed-in", "Send 'Authorization: Bearer TOKEN'.", List.of(), 0, null, null));

        assertThat(error).hasMessage("the agent is not signed in");
        assertThat(error.code()).isEqualTo("not-signed-in");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            401, of-a-later-release, NOT_ALLOWED, NOT_ALLOWED
            404, of-a-later-release, NOT_FOUND,   NOT_FOUND
            403, bad-signature,      NOT_ALLOWED, NOT_ALLOWED
            403, no-key,             NOT_ALLOWED, NOT_ALLOWED
            400, no-such-chunk,      NOT_FOUND,   FAILED
            409, peer-offline,       FAILED,      NO_PEERS
            """)
    void a_refusal_keeps_its_code_and_released_status(int status, String code, Kind inCommand, Kind inAgent) {
        var problem = new TrackerProblemException(status, code, "No.", List.of(), 0, null, null);

        assertThat(TrackerCaller.COMMAND.kindOf(problem)).isEqualTo(inCommand);
        assertThat(TrackerProblems.of(problem))
                .returns(code, AgentException::code)
                .returns(inAgent, AgentException::kind);
        assertThat(TrackerProblems.ofSignIn(problem))
                .returns(code, AgentException::code)
                .returns(Kind.NOT_ALLOWED, AgentException::kind);
    }
}
