package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.peer.wire.LaneControl;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the number of TCP lanes for one transfer by trials. It measures the rate, changes the number by one step, and measures again.
 * After a success it takes another step at once. After a failure it steps back, waits, and tries the other direction.
 *
 * <p>Pure and not thread-safe.
 */
@NullMarked
final class LaneTuner {
    /** With the link itself, each step adds at least half as many flows again. */
    private static final List<Integer> STEPS = List.of(0, 2, 5, LaneControl.MAX_LANES);

    /** Below this rate, neither a processor nor a cloud's limit on a flow is the bottleneck. */
    private static final double MIN_BYTES_PER_SECOND = 85e6 / 8;

    private static final long MIN_TRANSFER_BYTES = 16 << 20;

    /** The share by which the higher of two steps must be faster. A short step, after a lost lane, needs less. */
    private static final double MIN_GAIN = 0.15;

    /** A busy disk or processor spoils single windows, so a measurement is the best of this many. */
    private static final int WINDOWS = 3;

    private static final long WINDOW_NANOS = 400_000_000L;
    private static final long SETTLE_NANOS = 200_000_000L;
    private static final int SLOW_START_ROUND_TRIPS = 10;
    private static final long MIN_BACKOFF_NANOS = 1_000_000_000L;
    private static final long MAX_BACKOFF_NANOS = 64_000_000_000L;

    /** After a ramp, the first trial of fewer lanes waits this long, since it slows a transfer that needs them all. */
    private static final long HOLD_NANOS = 16_000_000_000L;

    /** The bytes that this link, and all links together, had received at some time. */
    private record Counters(long linkBytes, long totalBytes, long nanos) {}

    /** The bytes per second of this link, and of all links together, with some number of lanes. */
    private record Sample(int lanes, double linkRate, double totalRate) {
        /** A gain does not count if most of it was taken from other links. */
        boolean beats(Sample fewer) {
            double gain = linkRate - fewer.linkRate;
            double addedFlows = (double) (lanes - fewer.lanes) / (fewer.lanes + 1);
            return gain >= MIN_GAIN * Math.min(1, 2 * addedFlows) * fewer.linkRate
                    && totalRate - fewer.totalRate >= gain / 2;
        }
    }

    private long linkBytes;
    private long nextWindowNanos;
    private @Nullable Counters windowStart;
    private final List<Sample> samples = new ArrayList<>();
    private boolean hasTried;

    /** What the running trial is compared with. */
    private @Nullable Sample baseline;

    private boolean triesMore = true;
    private long backoffNanos = MIN_BACKOFF_NANOS;

    LaneTuner(long nowNanos) {
        this.nextWindowNanos = nowNanos + SETTLE_NANOS;
    }

    boolean isInTrial() {
        return baseline != null;
    }

    /** Lanes are opening or closing, so the rate means nothing until it has settled. */
    void postpone(long rttNanos, long nowNanos) {
        long settledNanos = nowNanos + SETTLE_NANOS + SLOW_START_ROUND_TRIPS * rttNanos;
        measureFrom(settledNanos - nextWindowNanos > 0 ? settledNanos : nextWindowNanos);
    }

    /**
     * Counts blocks, and returns the number of lanes to have.
     *
     * @param totalBytes what all links have received so far
     * @param lanes the present number, which is lower than the last answer if lanes were declined or lost
     */
    int received(int bytes, long totalBytes, int lanes, long nowNanos) {
        linkBytes += bytes;
        if (nowNanos - nextWindowNanos < 0) return lanes;
        if (windowStart == null) windowStart = new Counters(linkBytes, totalBytes, nowNanos);
        long elapsedNanos = nowNanos - windowStart.nanos();
        if (elapsedNanos < WINDOW_NANOS) return lanes;
        Sample sample = new Sample(
                lanes,
                (linkBytes - windowStart.linkBytes()) * 1e9 / elapsedNanos,
                (totalBytes - windowStart.totalBytes()) * 1e9 / elapsedNanos);
        windowStart = null;
        samples.add(sample);
        boolean isDecided = baseline == null ? !hasTried : succeeds(baseline, sample);
        if (!isDecided && samples.size() < WINDOWS) return lanes;
        Sample best = Collections.max(samples, Comparator.comparingDouble(Sample::linkRate));
        samples.clear();
        return baseline == null ? startTrial(best) : endTrial(baseline, best, nowNanos);
    }

    /** A lane has broken or stalled. A trial of more lanes follows soon, unless one is running. */
    void laneLost(long nowNanos) {
        if (isInTrial() && triesMore) {
            measureFrom(nowNanos + SETTLE_NANOS);
        } else {
            baseline = null;
            triesMore = true;
            backoffNanos = MIN_BACKOFF_NANOS;
            measureFrom(nowNanos + backoffNanos);
        }
    }

    private void measureFrom(long nanos) {
        nextWindowNanos = nanos;
        windowStart = null;
        samples.clear();
    }

    private boolean succeeds(Sample before, Sample after) {
        return triesMore ? after.lanes() > before.lanes() && after.beats(before) : !before.beats(after);
    }

    private int startTrial(Sample sample) {
        if (sample.lanes() == 0 && (linkBytes < MIN_TRANSFER_BYTES || sample.linkRate() < MIN_BYTES_PER_SECOND))
            return 0;
        if (nextStep(sample.lanes()).isEmpty()) triesMore = !triesMore;
        baseline = sample;
        hasTried = true;
        return nextStep(sample.lanes()).orElseThrow();
    }

    private int endTrial(Sample before, Sample after, long nowNanos) {
        baseline = null;
        boolean hasSucceeded = succeeds(before, after);
        if (hasSucceeded && nextStep(after.lanes()).isPresent()) {
            backoffNanos = MIN_BACKOFF_NANOS;
            return startTrial(after);
        }
        if (hasSucceeded && triesMore) backoffNanos = HOLD_NANOS;
        triesMore = !triesMore;
        nextWindowNanos = nowNanos + backoffNanos;
        backoffNanos = Math.min(MAX_BACKOFF_NANOS, 2 * backoffNanos);
        return hasSucceeded ? after.lanes() : before.lanes();
    }

    private Optional<Integer> nextStep(int lanes) {
        return triesMore
                ? STEPS.stream().filter(step -> step > lanes).findFirst()
                : STEPS.reversed().stream().filter(step -> step < lanes).findFirst();
    }
}
