package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.presence.RolloutWatches;
import dev.fileswarm.protocol.name.ArtifactId;
import java.time.Duration;
import java.util.Optional;

/** Passes the tracker's events about a tag to its sync. Without such events, it makes the sync ask every few seconds. */
final class TagNews implements AutoCloseable {
    private final SyncDriver driver;
    private final String tag;
    private final Thread thread;

    TagNews(RolloutWatches events, SyncDriver driver, SyncTiming timing) {
        this.driver = driver;
        this.tag = driver.record().tag();
        this.thread = Supervisor.start("tag events", () -> listen(events, Duration.ofNanos(timing.settleNanos())));
    }

    private void listen(RolloutWatches events, Duration interval) throws InterruptedException {
        ArtifactId artifact = driver.record().artifact();
        try (RolloutWatches.Handle moves = events.watch(artifact.owner(), artifact.name())) {
            while (true) {
                boolean hasEvent = moves.await(interval);
                Optional<FeedEvent.Changed> change =
                        moves.takeChange().filter(event -> event.tag().name().equals(tag));
                change.ifPresent(this::expect);
                if (hasEvent && isNews(moves.announced(), change)) driver.lookAtTag();
                else if (!moves.isStreaming()) driver.session().ifPresent(open -> open.post(open::askForTag));
            }
        }
    }

    private void expect(FeedEvent.Changed change) {
        driver.session().ifPresent(open -> open.post(() -> open.expect(change)));
        driver.tell(Event.News.TAG_MOVED);
    }

    /** The progress of each subscriber causes an event too. */
    private boolean isNews(Optional<Rollout> announced, Optional<FeedEvent.Changed> change) {
        long known = driver.version().map(ArtifactVersion::number).orElse(0L);
        return announced
                .filter(rollout -> rollout.tag().equals(tag))
                .filter(rollout -> change.map(event ->
                                rollout.version() <= event.tag().version().number())
                        .orElse(rollout.version() == known))
                .isEmpty();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
