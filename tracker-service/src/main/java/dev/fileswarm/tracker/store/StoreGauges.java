package dev.fileswarm.tracker.store;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.stereotype.Component;

/** Builds the gauges that query the store. A scrape reads them in turn, so after one has failed the others do not wait. Thread-safe. */
@Component
@NullMarked
public class StoreGauges {
    /** Half of Prometheus's default timeout for a scrape. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Longer than the rest of a scrape, and shorter than the time to the next. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final LongSupplier nanoTime;
    private volatile long resumeNanos;

    StoreGauges(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.resumeNanos = nanoTime.getAsLong();
    }

    @Autowired
    StoreGauges(MeterRegistry registry, StoreClock time, MongoDatabaseFactory store) {
        this(System::nanoTime);
        Gauge.builder(
                        "fileswarm.store.up",
                        () -> Double.isNaN(read(() -> time.skew().toMillis())) ? 0 : 1)
                .description("1 if the store answers this tracker in time")
                .register(registry);
        Gauge.builder(
                        "fileswarm.store.writable",
                        () -> read(() -> WriteProbe.isAcknowledgedQuickly(store.getMongoDatabase()) ? 1 : 0))
                .description("1 if the store acknowledges writes in time")
                .register(registry);
    }

    /** A gauge that is NaN while the store does not answer. */
    public Gauge.Builder<Supplier<Number>> gauge(String name, LongSupplier query) {
        return Gauge.builder(name, () -> read(query));
    }

    private double read(LongSupplier query) {
        if (nanoTime.getAsLong() - resumeNanos < 0) return Double.NaN;
        // A late query is left to the driver's own timeouts.
        FutureTask<Long> answer = new FutureTask<>(query::getAsLong);
        Thread.ofVirtual().name("store gauge").start(answer);
        try {
            return answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).doubleValue();
        } catch (ExecutionException | TimeoutException e) {
            resumeNanos = nanoTime.getAsLong() + PAUSE.toNanos();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Double.NaN;
    }
}
