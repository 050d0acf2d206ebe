package dev.fileswarm.agent.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.Delivery;
import dev.fileswarm.agent.tracker.http.ExpectedBody;
import dev.fileswarm.agent.tracker.http.Query;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerHttp;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Request;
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
        try (MockWebServer server = new MockWebServer()) {
            server.setDispatcher(new FirstCallsAnswered());
            server.start();
            TrackerAddress address = TrackerAddress.parse("http://127.0.0.1:" + server.getPort());
            try (TrackerHttp http =
                    new TrackerHttp(List.of(address), TrackerProxy.DIRECT, POLICY, RetryListener.NONE)) {
                ConnectionPool pool = http.client(address).connectionPool();
                fill(http.client(address), address);
                assertThat(pool.idleConnectionCount()).isEqualTo(CONNECTIONS);
                List<Integer> leftAtRetries = new ArrayList<>();
                http.tellRetriesTo((_, _, _) -> leftAtRetries.add(pool.idleConnectionCount()));

                var answer = http.send(
                        "GET", new Delivery(new Query("/peers")), null, null, ExpectedBody.withField("items"));

                assertThat(answer.status()).isEqualTo(200);
                assertThat(leftAtRetries)
                        .as("dead connections left after a time-out")
                        .containsOnly(0);
            }
        }
    }

    /** Opens the connections of the client's pool, without its time-outs. */
    private static void fill(OkHttpClient client, TrackerAddress address) throws Exception {
        OkHttpClient patient = client.newBuilder()
                .connectTimeout(Duration.ZERO)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .callTimeout(Duration.ZERO)
                .build();
        Request request = new Request.Builder().url(address.url()).build();
        Callable<String> call = () -> patient.newCall(request).execute().body().string();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> answer : callers.invokeAll(Collections.nCopies(CONNECTIONS, call))) answer.get();
        }
    }
}
