package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.TestTracker;
import java.time.Duration;

/** Moves a tracker's clock in steps that are too small to count as an outage. */
public final class TestUptime {
    private TestUptime() {}

    public static void pass(TestTracker tracker, Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            tracker.bean(Sweeper.class).sweepPresence();
            tracker.clock().advance(Duration.ofSeconds(1));
        }
    }
}
