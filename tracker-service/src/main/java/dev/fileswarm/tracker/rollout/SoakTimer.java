package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.artifact.TagId;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Sends the canaries their assignment again when the time of a {@link Soak} is up. They answer with their report, which ends the soak
 * sooner than their next heartbeat would. Every sweep sets the timer again, which repairs a restart or a lost event. Thread-safe.
 */
@Component
class SoakTimer {
    private static final long TICK_MILLIS = 1_000;

    private final Map<TagId, Reminder> reminders = new ConcurrentHashMap<>();
    private final ApplicationEventPublisher events;
    private final Clock clock;

    private record Reminder(Instant dueAt, List<PeerName> canaries) {}

    SoakTimer(ApplicationEventPublisher events, Clock clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Sets the timer of a rollout whose soak is running, and clears that of any other. */
    void set(Rollout rollout) {
        Soak soak = rollout.document().soak();
        Instant end = soak == null ? null : soak.endsAt();
        if (end == null) reminders.remove(rollout.tag().id());
        else reminders.put(rollout.tag().id(), new Reminder(end, rollout.canariesUnseenSince(end)));
    }

    @Scheduled(fixedDelay = TICK_MILLIS)
    void remind() {
        Instant now = clock.instant();
        reminders.forEach((tag, reminder) -> {
            if (now.isAfter(reminder.dueAt()) && reminders.remove(tag, reminder))
                events.publishEvent(new RolloutEvent.Assigned(tag, reminder.canaries()));
        });
    }
}
