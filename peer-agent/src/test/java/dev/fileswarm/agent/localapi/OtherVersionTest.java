package dev.fileswarm.agent.localapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import io.javalin.Javalin;
import io.javalin.http.Handler;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that were updated, and an agent that has run since before that. */
class OtherVersionTest {
    private volatile Handler answer = _ -> {};
    private final Javalin agent =
            Javalin.create(config -> config.routes.get("/api/status", context -> answer.handle(context)));
    private AgentService client;

    @BeforeEach
    void start() throws IOException {
        agent.start("127.0.0.1", 0);
        client = new LocalApiClient(new LocalApiAddress(
                        agent.port(), "token", ProcessHandle.current().pid(), 0))
                .agent();
    }

    @AfterEach
    void stop() {
        agent.stop();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 404, 405})
    void what_the_agent_does_not_know_is_told_as_that(int status) {
        answer = context -> context.status(status);

        assertThatThrownBy(() -> client.status()).satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    @Test
    void an_answer_that_cannot_be_understood_is_told_as_that() throws IOException {
        answer = LocalCalls.answer(_ -> "connected");

        assertThatThrownBy(() -> client.status()).satisfies(OtherVersionTest::tellsOfAnotherVersion);
    }

    @Test
    void numbers_that_the_agent_does_not_tell_yet_are_0() throws Exception {
        answer = LocalCalls.answer(_ -> Map.of("name", "alice"));

        AgentStatus status = client.status();

        assertThat(status.name()).isEqualTo("alice");
        assertThat(status.shares()).isZero();
    }

    private static void tellsOfAnotherVersion(Throwable failure) {
        assertThat(failure)
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("other-version"))
                .hasMessageContaining("another version");
    }
}
