package dev.fileswarm.agent.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks that a computation lets other virtual threads run. */
public final class Carriers {
    private static final int COUNT = Integer.getInteger(
            "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());

    private Carriers() {}

    /**
     * Repeats the work on more threads than there are carriers, until all have started and a further one has accepted a connection.
     * That happens only if the work gives way.
     */
    public static void assertSharedBy(Callable<?> work) throws Exception {
        CountDownLatch unstarted = new CountDownLatch(COUNT + 2);
        AtomicBoolean isOver = new AtomicBoolean();
        List<Future<?>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            try {
                Future<Socket> accepted = threads.submit(server::accept);
                while (results.size() < COUNT + 2)
                    results.add(threads.submit(() -> {
                        unstarted.countDown();
                        while (!isOver.get()) work.call();
                        return null;
                    }));
                assertThat(unstarted.await(1, TimeUnit.MINUTES))
                        .as("all threads have started")
                        .isTrue();
                try (Socket _ = new Socket(server.getInetAddress(), server.getLocalPort())) {
                    accepted.get(1, TimeUnit.MINUTES).close();
                }
            } finally {
                isOver.set(true);
            }
        }
        for (Future<?> result : results) result.get();
    }
}
