package dev.fileswarm.tracker.store;

import java.time.Duration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.stereotype.Component;

/** Whether the store takes writes, and agrees with this tracker on the time. Its name among the health components is "store". */
@Component("store")
class StoreHealth implements HealthIndicator {
    private final StoreClock time;
    private final MongoDatabaseFactory store;

    StoreHealth(StoreClock time, MongoDatabaseFactory store) {
        this.time = time;
        this.store = store;
    }

    @Override
    public Health health() {
        try {
            Duration skew = time.skew();
            if (!WriteProbe.isAcknowledgedQuickly(store.getMongoDatabase()))
                return Health.down()
                        .withDetail("reason", WriteProbe.NO_MAJORITY)
                        .build();
            Health.Builder health = time.isSmall(skew)
                    ? Health.up()
                    : Health.outOfService()
                            .withDetail("reason", "this machine's clock differs from the store's; check NTP");
            return health.withDetail("clockSkewMillis", skew.toMillis()).build();
        } catch (RuntimeException e) {
            return Health.down()
                    .withDetail("reason", "the store is not responding")
                    .withDetail("failure", e.getClass().getSimpleName())
                    .build();
        }
    }
}
