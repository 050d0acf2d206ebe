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

    private boolean compresses = true;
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
            compresses = true;
            startWindow(busyNanos, nowNanos);
        } else if (elapsedNanos >= WINDOW_NANOS) {
            double load = (double) (busyNanos - windowStartBusyNanos) / elapsedNanos;
            endWindow((double) windowBytes / elapsedNanos, load, nowNanos);
            startWindow(busyNanos, nowNanos);
        }
        windowBytes += rawBytes;
    }

    private void startWindow(long busyNanos, long nowNanos) {
        windowStartNanos = nowNanos;
        windowStartBusyNanos = busyNanos;
        windowBytes = 0;
    }

    private void endWindow(double bytesPerNano, double load, long nowNanos) {
        if (compresses) compressedBytesPerNano = bytesPerNano;
        else rawBytesPerNano = bytesPerNano;

        if (compresses && load < LIGHT_LOAD) return;
        if (nowNanos - nextTrialNanos >= 0) {
            nextTrialNanos = nowNanos + TRIAL_INTERVAL_NANOS;
            compresses = !compresses;
        } else {
            compresses = compressedBytesPerNano > MIN_GAIN * rawBytesPerNano;
        }
    }
}
