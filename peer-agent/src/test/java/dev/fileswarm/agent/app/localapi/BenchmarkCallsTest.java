package dev.fileswarm.agent.app.localapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.DownloadsService;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;

/** Two benchmarks call the local API, which may change freely, and they take too long to run in the build. */
class BenchmarkCallsTest {
    private static final Path BENCHMARKS = Path.of("../benchmarks");

    @ParameterizedTest
    @ValueSource(strings = {"swarm", "limits", "hosts.py"})
    void everyCalledRouteExists(String script) throws IOException {
        List<String> routes = Stream.of(AgentService.class, DownloadsService.class)
                .flatMap(service -> Stream.of(service.getMethods()))
                .map(method -> new Call(method).route().name())
                .toList();

        assertThat(Pattern.compile("\\.call\\(host, \"([^\"]+)")
                        .matcher(Files.readString(BENCHMARKS.resolve(script)))
                        .results()
                        .map(call -> call.group(1)))
                .isNotEmpty()
                .isSubsetOf(routes);
    }

    @Test
    void theRequestTemplateIsAValidRequest() {
        FetchRequest request = StreamFormat.JSON
                .readerFor(FetchRequest.class)
                .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .readValue(BENCHMARKS.resolve("fetch-request.json"));

        assertThat(request)
                .isEqualTo(new FetchRequest.File("", new FetchTarget("", "", false, null, null), FetchOptions.DEFAULT));
    }
}
