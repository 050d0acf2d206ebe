package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.tracker.artifact.Assignment;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.event.FeedListener;
import dev.fileswarm.protocol.rollout.Phase;

/** The loops that keep the subscriptions and the tracker in step, and the events that wake them. */
record TrackerLoops(TrackerSync sync, Reporter reporter, Pins pins) implements FeedListener {
    void start() {
        sync.loop().start();
        sync.loop().wake();
        sync.eventLoop().start();
        reporter.loop().start();
        pins.loop().start();
        pins.loop().wake();
    }

    @Override
    public void on(FeedEvent event) {
        if (event instanceof FeedEvent.Opened || event instanceof FeedEvent.Resync) sync.reconnected();
        if (event instanceof FeedEvent.Opened || event instanceof FeedEvent.ReadersChanged)
            pins.loop().wake();
        if (event instanceof FeedEvent.ReadersChanged) sync.loop().wake();
        if (event instanceof FeedEvent.Assigned(Assignment assignment)) {
            sync.onEvent(assignment);
            if (assignment.phase() == Phase.CANARY) reporter.repeatSoaking();
        }
    }

    void stop() throws InterruptedException {
        sync.loop().stop();
        sync.eventLoop().stop();
        reporter.loop().stop();
        pins.loop().stop();
    }
}
