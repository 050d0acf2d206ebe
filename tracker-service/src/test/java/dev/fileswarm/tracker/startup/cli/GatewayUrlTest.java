package dev.fileswarm.tracker.startup.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestTracker;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The operator names a gateway, and the tracker tells its clients. */
class GatewayUrlTest {
    private static final String URL = TestTracker.GATEWAY_URL;

    @Test
    void the_option_overrides_the_variable() {
        assertThat(parse("")).isEmpty();
        assertThat(parse(URL)).contains(URL);
        assertThat(parse("invalid", "--gateway-url", URL)).contains(URL);
    }

    @ParameterizedTest
    @ValueSource(strings = {URL, "http://[::1]:7380", "http://my_gateway:7380"})
    void a_trailing_slash_is_dropped(String url) {
        assertThat(parse(url + "/")).contains(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host:7380",
                "javascript:alert(1)",
                "http:///a",
                "http://:secret@a",
                "http://a:65536",
                "http://a/?b",
                "http://a/#b",
                "http://a/<b>",
                "http://a/${b}"
            })
    void an_invalid_url_is_refused_without_being_repeated(String url) {
        assertThatThrownBy(() -> parse(url))
                .hasMessageContaining("invalid URL for FILESWARM_GATEWAY_URL")
                .hasMessageNotContaining(url);
    }

    @Test
    void the_tracker_and_its_quick_start_name_the_gateway() {
        assertThat(TestTracker.shared().api().get("/api/v1/tracker").json().has("gatewayUrl"))
                .isFalse();

        Api api = TestTracker.sharedSibling().api();
        assertThat(api.get("/api/v1/tracker").text("gatewayUrl")).isEqualTo(URL);
        assertThat(api.get("/openapi").at("/info/description")).contains("<" + URL + "/>");
    }

    @Test
    void the_tracker_serves_the_gateways_contract() {
        Api.Answer answer =
                TestTracker.shared().api().get("/openapi/gateway.yaml").is(200);

        assertThat(Path.of("..", "openapi", "gateway.yaml"))
                .hasContent(answer.response().body());
    }

    private static Optional<String> parse(String variable, String... arguments) {
        return CommandLine.populateCommand(new TrackerCommand(), arguments)
                .options(Map.of("FILESWARM_GATEWAY_URL", variable))
                .gatewayUrl();
    }
}
