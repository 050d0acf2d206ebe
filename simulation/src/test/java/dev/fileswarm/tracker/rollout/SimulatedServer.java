package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.protocol.rollout.Health;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;

/** A supervised server, which publishes its health at the moments at which the agent's {@code Workload} does. */
final class SimulatedServer {

    private final BiPredicate<Long, Integer> works;
    private final Map<Long, Integer> secondsByVersion = new HashMap<>();

    private Health health;
    private Long running;
    private Long abandoned;

    /** {@code works} says whether a version answers after it has run here for some seconds. */
    SimulatedServer(BiPredicate<Long, Integer> works) {
        this.works = works;
    }

    void beforeSwitch(Long version) {
        if (running != null && running.equals(version)) return;
        running = null;
        health = version == null ? null : Health.starting(version);
    }

    /** Returns whether the switch succeeds. A first start does not wait for an answer. */
    boolean afterSwitch(FolderRecord.Switch change, boolean isUndone) {
        if (Objects.equals(running, change.to())) return true;
        boolean waits = change.from() != null && !change.keepsLink();
        if (waits && (isUndone || !worksOn(change.to()))) return false;
        running = change.to();
        abandoned = null;
        if (waits) health = Health.healthy(running);
        return true;
    }

    void serve(long version) {
        if (running != null) return;
        running = version;
        health = running.equals(abandoned) ? Health.unhealthy(version, "killed") : Health.starting(version);
        abandoned = null;
    }

    void passSecond() {
        if (running == null) return;
        secondsByVersion.merge(running, 1, Integer::sum);
        health = worksOn(running) ? Health.healthy(running) : Health.unhealthy(running, "no answer");
    }

    /** Kills the supervisor, and with it the server. */
    void kill() {
        if (running != null) abandoned = running;
        running = null;
        health = null;
    }

    Health health() {
        return health;
    }

    boolean answersFrom(long version) {
        return Health.healthy(version).equals(health);
    }

    boolean failsOn(long version) {
        return Objects.equals(running, version) && !worksOn(version);
    }

    private boolean worksOn(long version) {
        return works.test(version, secondsByVersion.getOrDefault(version, 0));
    }
}
