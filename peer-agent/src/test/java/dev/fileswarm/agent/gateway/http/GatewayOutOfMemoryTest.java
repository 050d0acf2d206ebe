package dev.fileswarm.agent.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.FatalErrors;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jetty catches every error of a request, so the agent's handler for uncaught errors does not see it. */
@Tag("slow")
@Tag("gateway")
class GatewayOutOfMemoryTest {
    private static final int EXIT_STATUS = 42;

    @Test
    void a_lack_of_memory_in_a_request_ends_the_process(@TempDir Path store) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FailingGateway.class.getName(),
                        store.toString())
                .redirectErrorStream(true)
                .start();

        String output = process.inputReader(StandardCharsets.UTF_8).readAllAsString();

        assertThat(process.waitFor()).as(output).isEqualTo(EXIT_STATUS);
    }

    /** Asks its own gateway, whose only route runs out of memory. */
    static final class FailingGateway {
        private FailingGateway() {}

        public static void main(String[] arguments) throws Exception {
            FatalErrors.install(EXIT_STATUS, FatalErrors.OUT_OF_MEMORY);
            Route failing = _ -> {
                throw new OutOfMemoryError();
            };
            GuestLinkStore store = new GuestLinkStore(Path.of(arguments[0]), InstantSource.system());
            GuestLinks links = new GuestLinks(store, "token", null, null, _ -> {});
            GatewaySettings settings = TestGateway.onLoopback(1 << 20, TestGateway.PATIENT);
            try (GatewayServer server = GatewayServer.start(settings, "token", links, List.of(), failing);
                    HttpClient client = HttpClient.newBuilder()
                            .proxy(HttpClient.Builder.NO_PROXY)
                            .build()) {
                URI url = URI.create("http://127.0.0.1:" + server.port() + "/");
                client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding());
            }
        }
    }
}
