package dev.fileswarm.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.mongodb.MongoDBContainer;
import org.testcontainers.utility.DockerImageName;

/** The store's tests are skipped only if the run asks for no server. These tests need no Docker. */
class GivenServerTest {
    private static final String IMAGE = "fileswarm-local/mongodb";

    @Test
    void a_container_that_cannot_start_fails_with_the_cause_and_its_output() {
        GivenServer server = GivenServer.find(null, IMAGE, ExitingContainer::new);

        assertThatIllegalStateException()
                .isThrownBy(server::uri)
                .withMessageContainingAll(IMAGE, "exited with code 100", "/data/db not found")
                .withCauseInstanceOf(ContainerLaunchException.class);
    }

    @Test
    void a_uri_takes_precedence_over_the_image() {
        GivenServer server = GivenServer.find("mongodb://store", IMAGE, ExitingContainer::new);

        assertThat(server.uri()).contains("mongodb://store");
    }

    @Test
    void there_is_no_server_without_a_uri_or_an_image() {
        assertThat(GivenServer.find(null, "", ExitingContainer::new).uri()).isEmpty();
    }

    private static final class ExitingContainer extends MongoDBContainer {
        ExitingContainer(DockerImageName image) {
            super(image);
        }

        @Override
        public void start() {
            byte[] line = "Data directory /data/db not found\n".getBytes(StandardCharsets.UTF_8);
            getLogConsumers().forEach(log -> log.accept(new OutputFrame(OutputFrame.OutputType.STDOUT, line)));
            throw new ContainerLaunchException(
                    "Container startup failed", new IllegalStateException("Container exited with code 100"));
        }
    }
}
