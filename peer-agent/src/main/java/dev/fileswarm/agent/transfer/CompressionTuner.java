package dev.fileswarm.agent.transfer;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether compression makes one link faster. It starts with compression and keeps it while that costs little processor
 * time. Otherwise it tries each way for a window, keeps the one with the higher goodput, and repeats the trial now and then.
 *
 * <p>Pure and not thread-safe.
 */
@NullMarked
final class CompressionTuner {
    static final long WINDOW_NANOS = 250_000_000L;
    static final long TRIAL_INTERVAL_NANOS = 8_000_000_000L;

    /** In processors, for all links together. Below it the processor cannot be the bottleneck. */
    private static final double LIGHT_LOAD = 0.15;

    /** Compression must beat sending raw by this factor, since it also costs the receiver. */
    private static final double MIN_GAIN = 1.1;

    /** A trial fills the socket's buffer with raw blocks, which must be little beside the rest of the transfer. */
    private static final long MIN_BYTES_PER_TRIAL = 16 << 20;

    /** After this time, a trial ends as soon as it is {@link #HOPELESS_FACTOR} times slower than the other way. */
    private static final long MIN_TRIAL_NANOS = 30_000_000L;

    private static final double HOPELESS_FACTOR = 3;

    private boolean compresses = true;
    private boolean isTrial;
    private long bytesSinceTrial;
    private double compressedBytesPerNano;
    private double rawBytesPerNano;
    private long nextTrialNanos;

    private long windowStartNanos;
    private long windowStartBusyNanos;
    private long windowBytes;
    private long lastSentNanos;

    CompressionTuner(long nowNanos) {
        this.nextTrialNanos = nowNanos;
        this.lastSentNanos = nowNanos - WINDOW_NANOS;
    }

    boolean compresses() {
        return compresses;
    }

    /**
     * Counts a frame that is being sent.
     *
     * @param rawBytes its size before compression
     * @param busyNanos the time that all links together have spent compressing so far
     */
    void sending(int rawBytes, long busyNanos, long nowNanos) {
        boolean wasIdle = nowNanos - lastSentNanos >= WINDOW_NANOS;
        lastSentNanos = nowNanos;
        long elapsedNanos = nowNanos - windowStartNanos;
        if (wasIdle) {
            // Frames this rare cost nothing to compress, and a window with a pause in it measures nothing.
            isTrial = false;
            compresses = true;
            startWindow(busyNanos, nowNanos);
        } else if (elapsedNanos >= WINDOW_NANOS || isHopelessTrial(elapsedNanos)) {
            double load = (double) (busyNanos - windowStartBusyNanos) / elapsedNanos;
            endWindow((double) windowBytes / elapsedNanos, load, nowNanos);
            startWindow(busyNanos, nowNanos);
        }
        windowBytes += rawBytes;
        bytesSinceTrial += rawBytes;
    }

    private boolean isHopelessTrial(long elapsedNanos) {
        double otherBytesPerNano = compresses ? rawBytesPerNano : compressedBytesPerNano;
        return isTrial
                && elapsedNanos >= MIN_TRIAL_NANOS
                && HOPELESS_FACTOR * windowBytes < otherBytesPerNano * elapsedNanos;
    }

    private void startWindow(long busyNanos, long nowNanos) {
        windowStartNanos = nowNanos;
        windowStartBusyNanos = busyNanos;
        windowBytes = 0;
    }

    private void endWindow(double bytesPerNano, double load, long nowNanos) {
        isTrial = false;
        if (compresses) compressedBytesPerNano = bytesPerNano;
        else rawBytesPerNano = bytesPerNano;

        if (compresses && load < LIGHT_LOAD) return;
        if (nowNanos - nextTrialNanos >= 0 && bytesSinceTrial >= MIN_BYTES_PER_TRIAL) {
            isTrial = true;
            bytesSinceTrial = 0;
            nextTrialNanos = nowNanos + TRIAL_INTERVAL_NANOS;
            compresses = !compresses;
        } else {
            compresses = compressedBytesPerNano > MIN_GAIN * rawBytesPerNano;
        }
    }
}
