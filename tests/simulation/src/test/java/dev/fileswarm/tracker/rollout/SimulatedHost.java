package dev.fileswarm.tracker.rollout;

import dev.fileswarm.agent.fleet.serving.state.StartHistory;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;

/** The server process of a machine, its port, and the supervisor's files. They outlast a supervisor, and decide nothing. */
final class SimulatedHost {
    static final int STOP_TIMEOUT_SECONDS = 4;
    private static final int TIME_WAIT_SECONDS = 60;

    enum Fault {
        HANG,
        CRASH,
        /** The startup check passes, but the answers are wrong. */
        NONSENSE
    }

    /** How a server behaves on a version. The fault sets in once the version has answered for its lifetime on this machine. */
    record Behavior(int loadSeconds, int lifetimeSeconds, Fault fault, boolean ignoresSigterm) {}

    StartHistory history = StartHistory.UNKNOWN;

    /** The version of the last run that no supervisor has stopped. */
    Long abandoned;

    /** Whether every version fails, for lack of something else. */
    boolean isCutOff;

    /** Whether this process no longer answers, although a new one would. */
    boolean isWedged;

    boolean reusesAddress = true;
    int starts;

    private final SimulatedTracker tracker;
    private final LongFunction<Behavior> behaviors;
    private final Map<Long, Integer> secondsByVersion = new HashMap<>();
    private final Map<Long, Long> answeredAt = new HashMap<>();
    private Long running;
    private long loadedAt;
    private Long endsAt;
    private long portFreeAt;

    SimulatedHost(SimulatedTracker tracker, LongFunction<Behavior> behaviors) {
        this.tracker = tracker;
        this.behaviors = behaviors;
    }

    void start(long version) {
        tracker.require(running == null, "two servers never overlap");
        abandoned = version;
        starts++;
        isWedged = false;
        if (!isPortBusy()) load(version);
    }

    /** A hook that has the server load another version. */
    boolean reload(long version) {
        if (running == null || !answersFrom(running)) return false;
        load(version);
        return true;
    }

    private void load(long version) {
        running = version;
        loadedAt = now() + behavior().loadSeconds();
        noteAnswer();
    }

    private void noteAnswer() {
        if (answersFrom(running)) answeredAt.put(running, now());
    }

    /** SIGTERM, and SIGKILL at the timeout. */
    void terminate() {
        if (running != null && endsAt == null)
            endsAt = now() + (behavior().ignoresSigterm() ? STOP_TIMEOUT_SECONDS : 1);
    }

    void powerOff() {
        exit();
        portFreeAt = 0;
    }

    void passSecond() {
        if (running == null) return;
        if (now() > loadedAt) secondsByVersion.merge(running, 1, Integer::sum);
        noteAnswer();
        if ((endsAt != null && now() >= endsAt)
                || (failsOn(running) && behavior().fault() == Fault.CRASH)) exit();
    }

    private void exit() {
        if (!reusesAddress && now() >= loadedAt) portFreeAt = now() + TIME_WAIT_SECONDS;
        running = null;
        endsAt = null;
    }

    boolean isRunning() {
        return running != null;
    }

    boolean isPortBusy() {
        return now() < portFreeAt;
    }

    boolean hasLoaded() {
        return running != null
                && now() >= loadedAt
                && (!failsOn(running) || behavior().fault() == Fault.NONSENSE);
    }

    boolean answersFrom(long version) {
        return Objects.equals(running, version) && hasLoaded() && !failsOn(version) && !isCutOff && !isWedged;
    }

    boolean hasAnsweredWithin(int seconds, long version) {
        return answersFrom(version) || (answeredAt.containsKey(version) && answeredAt.get(version) + seconds >= now());
    }

    boolean failsOn(long version) {
        return Objects.equals(running, version)
                && now() >= loadedAt
                && secondsByVersion.getOrDefault(version, 0) >= behavior().lifetimeSeconds();
    }

    long now() {
        return tracker.now.getEpochSecond();
    }

    private Behavior behavior() {
        return behaviors.apply(running);
    }

    @Override
    public String toString() {
        return running == null ? "no server" : "a server on v" + running + " with " + behavior();
    }
}
