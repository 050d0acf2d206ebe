package dev.fileswarm.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.artifact.WatchStatus.State;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WatchRoundTripsTest extends WatchFixture {
    /** Each request of a group waits at the tracker for the others, so a push that sends them one after the other stalls. */
    @Test
    void a_save_asks_its_questions_in_groups() throws Exception {
        watch(5);
        write("a.txt", "second");
        awaitVersion(2, State.CURRENT);
        Map<List<String>, CountDownLatch> groups = Stream.of(
                        List.of("/quotas", "/readers", "/moves"), List.of("/tracker", "/sequence"))
                .collect(Collectors.toMap(paths -> paths, paths -> new CountDownLatch(paths.size())));
        List<Boolean> wereTogether = new CopyOnWriteArrayList<>();
        AtomicBoolean isPublished = new AtomicBoolean(); // a walk that has seen the save too asks again afterwards
        agents.tracker.beforeAnswering = request -> groups.forEach((paths, arrived) -> {
            String path = request.getUrl().encodedPath();
            if (request.getMethod().equals("POST") && path.endsWith("/versions")) isPublished.set(true);
            if (isPublished.get() || paths.stream().noneMatch(path::endsWith)) return;
            arrived.countDown();
            try {
                wereTogether.add(arrived.await(30, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });

        write("a.txt", "third");

        awaitVersion(3, State.CURRENT);
        assertThat(isPublished).isTrue();
        assertThat(wereTogether).hasSize(5).containsOnly(true);
    }
}
