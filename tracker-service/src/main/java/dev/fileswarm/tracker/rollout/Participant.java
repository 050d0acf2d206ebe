package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.rollout.State;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * A subscriber, as far as it affects a rollout.
 *
 * @param name in lower case
 * @param state its last report for this rollout and attempt, whether or not it is online
 * @param blocked whether it waits for something outside the rollout, such as a source or its disk
 * @param runsThirdVersion whether it runs a version other than the move's and its {@code previous}
 * @param lacksConsumer whether it is attachable, and no program is attached
 * @param seenAt its last heartbeat or stored report
 */
record Participant(
        String name,
        Presence presence,
        State state,
        boolean blocked,
        boolean inCanaryGroup,
        boolean runsThirdVersion,
        Role role,
        Condition condition,
        boolean lacksConsumer,
        Instant seenAt) {

    /** What its health means for this rollout. */
    enum Condition {
        /** It is healthy, or has neither a check nor a server. */
        WELL,
        STARTING,
        /** It has switched to the version, and its server has neither answered nor failed since a retry. */
        RESTARTING,
        /** It is unhealthy, but this attempt is not to blame, since the subscriber has not finished a switch to the version or was left out by a retry. */
        FORMER_TROUBLE,
        /** It is unhealthy on the rollout's version. */
        UNHEALTHY
    }

    /** Whether its switch says anything about the version. A subscriber that is not attachable is always a judge. */
    enum Role {
        /** A hook would judge its switch, or has accepted the version. */
        JUDGE,
        /** It has no hook now. If its turn has come, it may have begun to switch with one, and may yet report a failure. */
        HOOKLESS,
        /** It has given up its turn as a canary, or has become live without a hook. */
        ABSTAINER
    }

    enum Presence {
        ONLINE,
        /** Offline, but it has not had the time to reconnect since the tracker's start or outage. */
        EXCUSED,
        OFFLINE
    }

    boolean isOnline() {
        return presence == Presence.ONLINE;
    }

    /** Whether a gate waits for it. Otherwise the first subscriber to return after an outage would pass the gate alone. */
    boolean isExpected() {
        return presence != Presence.OFFLINE;
    }

    boolean is(State other) {
        return state == other;
    }

    /** Whether it has switched, and its server answers. */
    boolean isLive() {
        return is(State.LIVE) && condition == Condition.WELL;
    }

    boolean isStarting() {
        return condition == Condition.STARTING || isRestarting();
    }

    boolean isRestarting() {
        return condition == Condition.RESTARTING;
    }

    boolean isUnhealthyOnVersion() {
        return condition == Condition.UNHEALTHY;
    }

    boolean isUnhealthy() {
        return isUnhealthyOnVersion() || condition == Condition.FORMER_TROUBLE;
    }

    boolean hasOutcome() {
        return isLive() || is(State.FAILED) || isUnhealthyOnVersion();
    }

    boolean isJudge() {
        return role == Role.JUDGE;
    }

    boolean hasVersion() {
        return is(State.STAGED) || is(State.LIVE);
    }

    /** The names of those that meet a condition, sorted. */
    static List<String> names(List<Participant> all, Predicate<Participant> condition) {
        return all.stream().filter(condition).map(Participant::name).sorted().toList();
    }

    static Predicate<Participant> among(Collection<String> names) {
        Set<String> set = new HashSet<>(names);
        return one -> set.contains(one.name());
    }

    /** The first few in an order that is the same on every tracker and in every rollout, and does not favour similar names. */
    static List<String> pick(int count, List<String> names) {
        if (count <= 0) return List.of();
        return names.stream()
                .map(name -> Map.entry(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)), name))
                .sorted(Map.Entry.comparingByKey())
                .limit(count)
                .map(Map.Entry::getValue)
                .toList();
    }
}
