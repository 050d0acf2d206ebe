package dev.fileswarm.tracker.event;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Whether this tracker can tell what happens. Its name among the health components is "events". */
@Component("events")
class FeedHealth implements HealthIndicator {
    private final Feed feed;

    FeedHealth(Feed feed) {
        this.feed = feed;
    }

    @Override
    public Health health() {
        return feed.isAlive()
                ? Health.up().build()
                : Health.down()
                        .withDetail("reason", "the event feed has stopped; restart the tracker")
                        .build();
    }
}
