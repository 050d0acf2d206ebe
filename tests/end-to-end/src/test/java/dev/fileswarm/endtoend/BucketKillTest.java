package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kills an archive at every kind of write to its bucket. The seed chooses the order, and whether the store still carries out the write. */
@Order(2) // long, so it starts early, but after the start-up cache is recorded
class BucketKillTest extends BucketScenario {
    private static final List<String> STEPS = List.of(
            "PUT .*/_format.json",
            "PUT .*/_lease.json",
            "PUT .*/objects/.*-[0-9]{6,}",
            "PUT .*/objects/.*-[0-9]{1,4}",
            "PUT .*/versions/.*",
            "PUT .*/tags/.*",
            "PUT .*/removed/.*",
            "DELETE .*/versions/.*",
            "DELETE .*/removed/.*",
            "DELETE .*/objects/.*");

    private int pushed;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, TestSize.of(1, 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void every_version_that_was_reported_as_archived_comes_back(int seed) throws Exception {
        Running first = startArchive("vault", "--keep 1");
        run(owner, "push %s model:stable --wait-copies 1", source(++pushed)).expect(0);
        while (pushed < 4) push(++pushed, "--wait-copies 1");
        first.stop();
        network.peer("checker");
        bucket.proxy.age("LIST .*");

        Random random = new Random(seed);
        List<String> steps = new ArrayList<>(STEPS);
        Collections.shuffle(steps, random);
        for (String step : steps) {
            push(++pushed, "");
            killAt(step, random.nextBoolean());
            // The oldest untagged version may be gone only if the newest has taken its place.
            boolean hasNewest =
                    !bucket.keys(modelPrefix + "versions/v" + pushed + "-").isEmpty();
            if (!hasNewest)
                assertThat(run(owner, "versions model --limit 1 --json").out())
                        .as(step)
                        .contains("\"archivedOn\":[]");
            for (int version : List.of(1, pushed - 2, pushed - 1, hasNewest ? pushed : pushed - 3)) {
                run("checker", "import %s check", bucket.url(modelPrefix + "versions/v" + version))
                        .expect(0);
                run(owner, "verify %s checker/check", source(version)).expect(0);
            }
            Running recovered = online(home("vault"), "vault");
            subscribe("vault", "--keep 1 --wait").expect(0);
            eventually(() -> assertThat(bucket.keys(modelPrefix + "versions/")).hasSize(4));
            recovered.stop();
        }

        publisher.stop();
        startArchive("fresh", "--keep 1 --wait");
        network.peer("web");

        for (int version : List.of(1, pushed - 2, pushed - 1, pushed))
            assertDownloads("web", "model:v" + version, source(version));
    }

    private void killAt(String step, boolean isCarriedOut) throws Exception {
        CompletableFuture<Running> archive = new CompletableFuture<>();
        CompletableFuture<String> killed = new CompletableFuture<>();
        bucket.proxy.intercept((request, server) -> {
            if (!request.matches(step)) return server.call();
            archive.get().kill();
            if (isCarriedOut) server.call();
            killed.complete(request);
            throw new IOException("the client is dead");
        });
        archive.complete(home("vault").asProcess().start("peer", "vault"));
        assertThat(killed).as(step).succeedsWithin(Fileswarm.TIMEOUT);
        bucket.proxy.reset();
    }
}
