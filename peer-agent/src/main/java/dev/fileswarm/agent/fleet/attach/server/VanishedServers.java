package dev.fileswarm.agent.fleet.attach.server;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.protocol.rollout.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The attached servers that have ended without a {@code bye}. Running out of memory kills a server together with its supervisor, so
 * this is all that the agent sees of it. Guarded by its {@link Roster}.
 */
final class VanishedServers {
    private record Entry(String name, Health health, long sinceNanos) {}

    private final Clock clock;
    private final Duration grace;
    private final List<Entry> entries = new ArrayList<>();

    VanishedServers(Clock clock, Duration grace) {
        this.clock = clock;
        this.grace = grace;
    }

    /** Returns the server's health from now on. */
    Health add(AttachedConsumer server) {
        Health health = Health.unhealthy(
                server.health().map(Health::version).orElse(server.version()),
                server.name() + ": the server and its supervisor have vanished, possibly for lack of memory");
        if (entries.size() >= Roster.MAX_CONSUMERS) entries.removeFirst();
        entries.add(new Entry(server.name(), health, clock.nanos()));
        return health;
    }

    /** A restarted container has its former name, and a replaced pod has a new one. */
    void replaceOneBy(String name) {
        expire();
        entries.stream()
                .min(Comparator.comparing(entry -> !entry.name().equals(name)))
                .ifPresent(entries::remove);
    }

    Stream<Health> health() {
        expire();
        return entries.stream().map(Entry::health);
    }

    Stream<Attachment> attachments() {
        expire();
        return entries.stream()
                .map(entry -> new Attachment(
                        entry.name(),
                        entry.health().version(),
                        /* hasHook= */ true,
                        /* hasFailed= */ false,
                        /* runsServer= */ true));
    }

    private void expire() {
        entries.removeIf(entry -> clock.nanos() - entry.sinceNanos() >= grace.toNanos());
    }
}
