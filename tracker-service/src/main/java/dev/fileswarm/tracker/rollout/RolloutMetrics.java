package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.store.StoreGauges;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The metrics of rollouts. Labels are phases, states and health only, so the number of series is fixed. */
@Component
class RolloutMetrics {
    private final MeterRegistry registry;

    RolloutMetrics(
            MeterRegistry registry,
            SubscriptionStore subscriptions,
            RolloutStore rollouts,
            ReportStore reports,
            StoreGauges store,
            Clock clock) {
        this.registry = registry;
        store.gauge("fileswarm.subscribers", subscriptions::estimatedCount)
                .description("Peers that have at least one subscription")
                .register(registry);
        store.gauge("fileswarm.rollout.stuck.subscribers", rollouts::countStuckSubscribers)
                .description("Subscribers that went offline while switching, and keep their places")
                .register(registry);
        store.gauge(
                        "fileswarm.rollout.soak.remaining",
                        () -> rollouts.soaks().stream()
                                .mapToLong(soak -> soak.remainingSecondsAt(clock.instant()))
                                .max()
                                .orElse(0))
                .description("The longest time that is left of a soak")
                .baseUnit("seconds")
                .register(registry);
        for (Health.Status status : Health.Status.values()) {
            store.gauge("fileswarm.subscriber.health", () -> reports.countWithHealth(status))
                    .description("Pairs of subscriber and tag by the last reported health")
                    .tag("status", status.toString())
                    .register(registry);
        }
        for (Phase phase : Phase.values()) {
            store.gauge("fileswarm.rollouts", () -> rollouts.countIn(phase))
                    .description("Tags by the phase of their last rollout")
                    .tag("phase", phase.toString())
                    .register(registry);
            transitions(phase);
            if (!phase.isGated()) continue;
            store.gauge("fileswarm.rollout.oldest", () -> secondsSince(rollouts.oldestStartIn(phase), clock))
                    .description(
                            "Time since the start of the oldest rollout in a phase that has an online subscriber and is not soaking")
                    .baseUnit("seconds")
                    .tag("phase", phase.toString())
                    .register(registry);
        }
        for (State state : State.REPORTED) {
            store.gauge("fileswarm.subscriber.states", () -> reports.countIn(state))
                    .description("Pairs of subscriber and tag by the last reported state")
                    .tag("state", state.toString())
                    .register(registry);
            transitions(state);
        }
    }

    void entered(Phase phase) {
        transitions(phase).increment();
    }

    void reported(State state) {
        transitions(state).increment();
    }

    private Counter transitions(Phase phase) {
        return Counter.builder("fileswarm.rollout.transitions")
                .description("Rollouts that this tracker moved into a phase")
                .tag("phase", phase.toString())
                .register(registry);
    }

    private Counter transitions(State state) {
        return Counter.builder("fileswarm.subscriber.transitions")
                .description("Changes of state that subscribers reported to this tracker")
                .tag("state", state.toString())
                .register(registry);
    }

    private static long secondsSince(Optional<Instant> start, Clock clock) {
        return start.map(time -> Duration.between(time, clock.instant()).toSeconds())
                .orElse(0L);
    }
}
