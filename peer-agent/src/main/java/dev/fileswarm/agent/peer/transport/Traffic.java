package dev.fileswarm.agent.peer.transport;

import dev.fileswarm.agent.base.time.Clock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What an agent moves through its sockets, TCP and UDP together, each direction counted and bounded. Thread-safe; limits may be
 * changed at any time.
 */
public final class Traffic {
    private final Flow up;
    private final Inflow down;

    public Traffic(Clock clock) {
        this.up = new Flow(clock);
        this.down = new Inflow(clock);
    }

    /** What is sent. */
    public Flow up() {
        return up;
    }

    /** What is received. */
    public Inflow down() {
        return down;
    }

    /**
     * What is received: bounded where it is read, and before that where it is asked for. What is under way when the limit changes is
     * let in freely: it takes the line anyway, and megabytes read at a low limit would hold up all else on their links for minutes.
     */
    public static final class Inflow extends Flow {
        /** Downloads ask for about half a second ahead, and for more at their start. */
        private static final long UNDER_WAY_NANOS = 3_000_000_000L;

        private final AskLimit asks = new AskLimit(); // guarded by this
        private long busyUntilNanos; // guarded by this; more may be under way until then
        private long freeUntilNanos; // guarded by this

        private Inflow(Clock clock) {
            super(clock);
            this.busyUntilNanos = clock.nanos();
            this.freeUntilNanos = busyUntilNanos;
        }

        @Override
        public synchronized void limitBytesPerSecond(long rate) {
            if (rate != limitBytesPerSecond()) freeUntilNanos = busyUntilNanos;
            super.limitBytesPerSecond(rate);
            asks.bytesPerSecond(rate);
        }

        /** @return from when on so many bytes may be asked of other peers; bookings are served in their order */
        public synchronized long book(long bytes, long nowNanos) {
            return asks.book(bytes, nowNanos);
        }

        /** So many of the booked bytes will not come. */
        public synchronized void unbook(long bytes) {
            asks.unbook(bytes);
        }

        @Override
        long charge(long bytes, long nowNanos) {
            if (bytes > 0) busyUntilNanos = nowNanos + UNDER_WAY_NANOS;
            if (nowNanos - freeUntilNanos < 0) {
                asks.cameFreely(bytes);
                return 0;
            }
            asks.came(bytes, nowNanos);
            return bytes;
        }
    }

    /** One direction. */
    public static sealed class Flow permits Inflow {
        private static final long RATE_NANOS = 2_000_000_000L;

        private final Clock clock;
        private final RateLimit limit = new RateLimit(); // guarded by this
        private long totalBytes; // guarded by this
        private long markBytes; // guarded by this; the total when the present measuring began
        private long markNanos; // guarded by this
        private double measuredBytesPerSecond; // guarded by this

        /** From when on bytes may be moved, while the limit stays as it was. */
        private record Turn(long dueNanos, long limitBytesPerSecond) {}

        private Flow(Clock clock) {
            this.clock = clock;
            this.markNanos = clock.nanos();
        }

        /** Bytes a second; 0 for no limit. */
        public synchronized long limitBytesPerSecond() {
            return limit.bytesPerSecond();
        }

        public synchronized void limitBytesPerSecond(long rate) {
            limit.bytesPerSecond(rate);
        }

        public boolean isLimited() {
            return limitBytesPerSecond() != RateLimit.OFF;
        }

        /** How many bytes to move at a time. */
        public synchronized int turnBytes() {
            return limit.turnBytes();
        }

        /** The data that a frame has better not more of, so that it is through before others have waited long. */
        public synchronized int frameBytes() {
            long rate = limit.bytesPerSecond();
            return rate == RateLimit.OFF ? Integer.MAX_VALUE : Math.clamp(rate / 4, 1, Integer.MAX_VALUE);
        }

        /** All bytes that were moved. */
        public synchronized long totalBytes() {
            return totalBytes;
        }

        /** What was moved in the last seconds. */
        public synchronized double bytesPerSecond() {
            measure(clock.nanos());
            return measuredBytesPerSecond;
        }

        /** Whether more was moved than the limit allows by now, as datagrams are that come unasked: until that is made good, all wait. */
        public synchronized boolean isOverdrawn() {
            long nowNanos = clock.nanos();
            return limit.reserve(0, nowNanos) - nowNanos > RateLimit.CATCH_UP_NANOS;
        }

        /** Counts bytes that are moved whatever the limit says; whoever awaits its turn then waits the longer. */
        public void count(long bytes) {
            move(bytes);
        }

        /** Counts bytes, and waits until they may be moved. */
        public void await(long bytes) throws IOException {
            waitFor(move(bytes));
        }

        /** Waits for a turn without taking it. */
        public void awaitTurn() throws IOException {
            waitFor(move(0));
        }

        /** Counts bytes, and reserves their time. */
        private synchronized Turn move(long bytes) {
            long nowNanos = clock.nanos();
            measure(nowNanos);
            totalBytes += bytes;
            return new Turn(limit.reserve(charge(bytes, nowNanos), nowNanos), limit.bytesPerSecond());
        }

        /** How many of the bytes that are moved now count against the limit. Called with the monitor held. */
        long charge(long bytes, long nowNanos) {
            return bytes;
        }

        private void waitFor(Turn turn) throws IOException {
            for (long left = turn.dueNanos() - clock.nanos(); left > 0; left = turn.dueNanos() - clock.nanos()) {
                if (limitBytesPerSecond() != turn.limitBytesPerSecond()) return;
                if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
                LockSupport.parkNanos(this, Math.min(left, TimeUnit.SECONDS.toNanos(1)));
            }
        }

        private void measure(long nowNanos) {
            long tookNanos = nowNanos - markNanos;
            if (tookNanos < RATE_NANOS) return;
            measuredBytesPerSecond = (totalBytes - markBytes) * 1e9 / tookNanos;
            markBytes = totalBytes;
            markNanos = nowNanos;
        }
    }
}
