package dev.fileswarm.endtoend;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for servers that start later or restart. They lie below the ephemeral range, so the kernel does not give them to
 * another socket while the server is down.
 */
final class FixedPorts {
    private static final int FIRST = 22_000;
    private static final int COUNT = 8_000;

    /** Starts at random, to keep two builds on one machine apart. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private FixedPorts() {}

    /** Returns a free port that no other test of this run has. */
    static int next() {
        IOException failure = null;
        for (int attempt = 0; attempt < COUNT; attempt++) {
            try (ServerSocket probe = new ServerSocket(FIRST + NEXT.getAndIncrement() % COUNT)) {
                return probe.getLocalPort();
            } catch (IOException e) {
                failure = e;
            }
        }
        throw new IllegalStateException("no free port from " + FIRST, failure);
    }
}
