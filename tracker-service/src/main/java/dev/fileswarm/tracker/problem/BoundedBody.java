package dev.fileswarm.tracker.problem;

import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.listing.ListingFormat;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A request whose body ends in {@code too-large} once it is longer than any honest one, and in {@code too-slow} when it
 * comes more slowly: each request under way holds a place that others wait for, and memory until it is closed.
 */
final class BoundedBody extends WatchedBody implements AutoCloseable {
    static final long MAX_BYTES = 1 << 20;

    /** Of what anybody may send: to register, and to sign in. */
    static final long MAX_STRANGERS_BYTES = 16 << 10;

    /** Of each body are not counted, so that heartbeats are heard however much others send. */
    private static final long FREE_BYTES = 4 << 10;

    private static final Set<String> FOR_STRANGERS = Set.of("/api/v1/challenges", "/api/v1/sessions", "/api/v1/peers");

    /** A thousand complete maps of 8,192 chunks, in base64. */
    static final long MAX_ANNOUNCEMENT_BYTES = 16 << 20;

    /** Leaves room for base64. */
    private static final long MAX_LISTING_BYTES = ListingFormat.MAX_PACKED_BYTES * 3L / 2;

    private static final long MAX_VERSION_BYTES = ChangeFormat.MAX_BYTES * 3L / 2;

    /** Beyond the time that any body has, it comes at least at this rate. */
    private static final long MIN_BYTES_PER_SECOND = 64 << 10;

    private static final long NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

    private final long maxBytes;
    private final long timeNanos;
    private final BodyRoom room;
    private final LongSupplier nanoTime;
    private long readBytes;
    private long readingSinceNanos;

    /** Only the time in reads counts, since the client is not to blame for a tracker that is busy or waits for its store. */
    private long waitedNanos;

    private BoundedBody(
            HttpServletRequest request, long maxBytes, Duration time, BodyRoom room, LongSupplier nanoTime) {
        super(request);
        this.nanoTime = nanoTime;
        this.maxBytes = maxBytes;
        this.timeNanos = time.toNanos();
        this.room = room;
    }

    /** @param time that a body of any length has */
    static BoundedBody around(HttpServletRequest request, Duration time, BodyRoom room, LongSupplier nanoTime) {
        long maxBytes = maxBytes(request.getServletPath());
        if (request.getContentLengthLong() > maxBytes) throw tooLarge(maxBytes);
        return new BoundedBody(request, maxBytes, time, room, nanoTime);
    }

    private static long maxBytes(String path) {
        if (FOR_STRANGERS.contains(path)) return MAX_STRANGERS_BYTES;
        if (path.startsWith("/api/v1/listings/")) return MAX_LISTING_BYTES;
        if (path.startsWith("/api/v1/artifacts/") && path.endsWith("/versions")) return MAX_VERSION_BYTES;
        return path.endsWith("/announcements") ? MAX_ANNOUNCEMENT_BYTES : MAX_BYTES;
    }

    @Override
    protected void reading() {
        readingSinceNanos = nanoTime.getAsLong();
    }

    @Override
    protected void came(int bytes) {
        room.take(countedBytes(readBytes + bytes) - countedBytes(readBytes));
        readBytes += bytes;
        waitedNanos += nanoTime.getAsLong() - readingSinceNanos;
        if (readBytes > maxBytes) throw tooLarge(maxBytes);
        long allowedNanos = timeNanos + readBytes * NANOS_PER_SECOND / MIN_BYTES_PER_SECOND;
        if (waitedNanos > allowedNanos) throw tooSlow();
    }

    @Override
    public void close() {
        room.giveBack(countedBytes(readBytes));
    }

    private static long countedBytes(long bytes) {
        return Math.max(0, bytes - FREE_BYTES);
    }

    static ProblemException tooSlow() {
        return new ProblemException(
                ErrorCode.TOO_SLOW, "Timed out reading the request body. Check the connection and try again.");
    }

    private static ProblemException tooLarge(long maxBytes) {
        return new ProblemException(
                ErrorCode.TOO_LARGE,
                "The request body exceeds the limit of " + maxBytes + " bytes. Split it into several requests.");
    }
}
