package dev.fileswarm.tracker;

import com.github.dockerjava.api.DockerClient;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.testcontainers.containers.output.ToStringConsumer;
import org.testcontainers.images.PullPolicy;
import org.testcontainers.mongodb.MongoDBContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * The database server to repeat the store's tests on: the one that the environment names, or else the container of
 * {@code -Pmongodb}, which is started once for the whole test run.
 */
@FunctionalInterface
interface GivenServer {
    /**
     * Returns the server's URI, or nothing if the run asks for no server.
     *
     * @throws IllegalStateException if the container could not start
     */
    Optional<String> uri();

    static GivenServer get() {
        final class Shared {
            static final GivenServer SERVER = find(
                    System.getenv(GivenStore.VARIABLE),
                    System.getProperty("fileswarm.test.mongodb.image", ""),
                    MongoDBContainer::new);
        }
        return Shared.SERVER;
    }

    static GivenServer find(
            @Nullable String uri, String image, Function<DockerImageName, MongoDBContainer> containers) {
        if (uri != null && !uri.isBlank()) return () -> Optional.of(uri);
        if (image.isBlank()) return Optional::empty;
        ToStringConsumer output = new ToStringConsumer();
        try {
            DockerImageName name = DockerImageName.parse(image).asCompatibleSubstituteFor("mongo");
            return start(containers.apply(name).withLogConsumer(output));
        } catch (RuntimeException e) {
            // Maven's summary shows only messages, and Testcontainers wraps the cause several times.
            String message = "cannot start " + image + ": " + NestedExceptionUtils.getMostSpecificCause(e) + "\n"
                    + output.toUtf8String();
            return () -> {
                throw new IllegalStateException(message, e);
            };
        }
    }

    private static GivenServer start(MongoDBContainer container) {
        container.addEnv("GLIBC_TUNABLES", "glibc.pthread.rseq=1"); // see docker-compose.yml
        container.withImagePullPolicy(image -> {
            if (PullPolicy.defaultPolicy().shouldPull(image)) pull(container.getDockerClient(), image);
            return false;
        });
        container.start();
        Runtime.getRuntime().addShutdownHook(new Thread(container::stop, "stop MongoDB"));
        return () -> Optional.of(container.getConnectionString());
    }

    /** Testcontainers' own pull retries an unreachable registry for minutes, and then reports only a timeout. */
    private static void pull(DockerClient docker, DockerImageName image) {
        try {
            docker.pullImageCmd(image.asCanonicalNameString()).start().awaitCompletion();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
