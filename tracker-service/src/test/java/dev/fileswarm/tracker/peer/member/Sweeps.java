package dev.fileswarm.tracker.peer.member;

import dev.fileswarm.tracker.TestTracker;
import java.time.Duration;

/** Moves a tracker's clock the way time passes: with presence sweeps in between. One large jump counts as a store outage. */
public final class Sweeps {
    private static final Duration STEP = Duration.ofSeconds(1);

    private Sweeps() {}

    public static void runFor(Duration time, TestTracker tracker) {
        Sweeper sweeper = tracker.bean(Sweeper.class);
        sweeper.sweepPresence();
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            tracker.clock().advance(STEP);
            sweeper.sweepPresence();
        }
    }
}
