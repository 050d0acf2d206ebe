package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.AgentStatus;
import dev.fileswarm.agent.service.error.AgentException;
import io.javalin.Javalin;
import io.javalin.http.Handler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client, and an agent of another release. */
class OtherVersionTest {

    private volatile Handler answer = _ -> {};
    private final Javalin agent = Javalin.create(config -> config.routes
            .get("/api/*", context -> answer.handle(context))
            .post("/api/*", context -> answer.handle(context)));
    private AgentService client;

    @BeforeEach
    void start() throws IOException {
        agent.start("127.0.0.1", 0);
        client = clientOf(LocalApiAddress.REVISION - 1);
    }

    private AgentService clientOf(int revision) {
        return new LocalApiClient(new LocalApiAddress(
                        agent.port(), "token", ProcessHandle.current().pid(), revision, null))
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

    @ParameterizedTest
    @CsvSource({"-1, an earlier release, fileswarm service restart", "1, a later release, upgrade this command"})
    void another_revision_gets_only_the_calls_that_describe_and_stop_it(int ahead, String release, String advice)
            throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        answer = LocalCalls.answer(context -> {
            paths.add(context.path());
            return Map.of();
        });
        AgentService other = clientOf(LocalApiAddress.REVISION + ahead);

        other.status();
        other.traffic();
        other.stop();

        assertThatThrownBy(() -> other.subscriptions().list())
                .hasMessageContaining(release)
                .isInstanceOfSatisfying(AgentException.class, e -> {
                    assertThat(e.code()).isEqualTo("other-version");
                    assertThat(e.advice().text()).contains(advice);
                });
        assertThat(paths).containsExactly("/api/status", "/api/traffic", "/api/stop");
    }

    private static void tellsOfAnotherVersion(Throwable failure) {
        assertThat(failure)
                .isInstanceOfSatisfying(
                        AgentException.class, e -> assertThat(e.code()).isEqualTo("other-version"))
                .hasMessageContaining("another version");
    }
}
