package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.machine.PeerInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.Test;

/** What a machine has that changed networks: its connections stay open, though nothing comes over them any more. */
class DeadConnectionsTest {
    private static final int CONNECTIONS = 3;
    private static final CallPolicy POLICY =
            new CallPolicy(4, Duration.ofMillis(10), Duration.ZERO, Duration.ofSeconds(2), Duration.ofSeconds(2));

    /** Answers the first call on each connection, once as many are there as there are to be; and no other call. */
    private static final class FirstCallsAnswered extends Dispatcher {
        private final CyclicBarrier together = new CyclicBarrier(CONNECTIONS);

        @Override
        public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
            if (request.getExchangeIndex() > 0) {
                return new MockResponse.Builder()
                        .onResponseStart(SocketEffect.Stall.INSTANCE)
                        .build();
            }
            if (request.getConnectionIndex() < CONNECTIONS) awaitOthers();
            return FakeTracker.json(200, "application/json", Map.of("items", List.of()));
        }

        private void awaitOthers() throws InterruptedException {
            try {
                together.await();
            } catch (BrokenBarrierException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void all_of_them_together_cost_the_next_call_one_time_out() throws Exception {
        AtomicInteger failures = new AtomicInteger();
        try (MockWebServer server = new MockWebServer();
                ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            server.setDispatcher(new FirstCallsAnswered());
            server.start();
            TrackerAddress address = TrackerAddress.parse("http://127.0.0.1:" + server.getPort());
            try (TrackerClient client =
                    new TrackerClient(List.of(address), POLICY, (failure, attempt, of) -> failures.incrementAndGet())) {
                List<Future<Page<PeerInfo>>> calls = new ArrayList<>();
                for (int i = 0; i < CONNECTIONS; i++) calls.add(callers.submit(() -> peers(client)));
                for (Future<Page<PeerInfo>> call : calls) call.get();
                assertThat(failures).hasValue(0);

                peers(client);
                assertThat(failures).hasValue(1);
            }
        }
    }

    private static Page<PeerInfo> peers(TrackerClient client) throws TrackerException {
        return client.peers(null, null, null, 10);
    }
}
