package dev.fileswarm.agent.service.rollout;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A rollout and its subscribers at one moment, and the phrases that describe them. */
@NullMarked
public record RolloutSnapshot(Rollout rollout, List<Subscriber> subscribers) {
    private static final int MAX_NAMED = 10;

    private static final Comparator<Subscriber> BY_URGENCY = Comparator.comparing(Standing::of)
            .thenComparing(subscriber -> !subscriber.switching())
            .thenComparing(subscriber -> !subscriber.canary())
            .thenComparing(Subscriber::peer);

    /** A subscriber's state and health in one word, in the order in which a table shows them: what needs attention comes first. */
    public enum Standing {
        FAILED,
        UNHEALTHY,
        DOWNLOADING,
        WAITING,
        OFFLINE,
        STAGED,
        LIVE;

        /** A subscriber is live only while its server answers. */
        public static Standing of(Subscriber subscriber) {
            return switch (subscriber.state()) {
                case FAILED -> FAILED;
                case DOWNLOADING -> DOWNLOADING;
                case WAITING, ARCHIVED -> WAITING;
                case OFFLINE -> OFFLINE;
                case STAGED -> STAGED;
                case LIVE -> afterSwitch(subscriber);
            };
        }

        private static Standing afterSwitch(Subscriber subscriber) {
            Health health = subscriber.health();
            if (health == null || health.is(Health.Status.HEALTHY)) return LIVE;
            if (!subscriber.online()) return OFFLINE;
            return health.is(Health.Status.STARTING) ? STAGED : UNHEALTHY;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public List<Subscriber> in(Standing state) {
        return subscribers.stream()
                .filter(subscriber -> Standing.of(subscriber) == state)
                .toList();
    }

    /** The subscribers that have staged the version, but keep only some of its files. */
    public List<Subscriber> withPart() {
        return Stream.concat(in(Standing.LIVE).stream(), in(Standing.STAGED).stream())
                .filter(one -> one.bytesTotal() != null && one.bytesTotal() < rollout.size())
                .toList();
    }

    /** The subscribers that have failed, or are unhealthy on this version. Trouble on another version is not its fault. */
    public List<Subscriber> failures() {
        return subscribers.stream()
                .filter(one -> Standing.of(one) == Standing.FAILED || isUnhealthyOnThisVersion(one))
                .toList();
    }

    /** A waiting subscriber may not have reported on this move yet. */
    private boolean isUnhealthyOnThisVersion(Subscriber subscriber) {
        Health health = subscriber.health();
        return subscriber.online()
                && Standing.of(subscriber) != Standing.WAITING
                && health != null
                && health.is(Health.Status.UNHEALTHY)
                && health.version() == rollout.version();
    }

    /**
     * The subscribers that went offline while they were switching, and the canaries that did so before the release. Empty while a
     * restarted tracker waits for its members to reconnect.
     */
    public List<Subscriber> stuck() {
        if (rollout.recovering()) return List.of();
        return subscribers.stream()
                .filter(one ->
                        !one.online() && (one.switching() || (one.canary() && !rollout.released() && hasSwitched(one))))
                .toList();
    }

    /** Whether it was live at its last report. The tracker does not call an offline subscriber live if it has a check or a server. */
    public boolean hasSwitched(Subscriber one) {
        Health health = one.health();
        return one.state() == State.LIVE
                || (health != null && health.is(Health.Status.HEALTHY) && health.version() == rollout.version());
    }

    /** Says which subscribers are lost. */
    public String lossSentence() {
        List<String> names = rollout.lostPeers();
        return Count.of(rollout.lost(), "machine") + " left the rollout while switching to v" + rollout.version()
                + (names.isEmpty() ? "" : " or running it: " + Count.listed(names.stream(), names.size(), MAX_NAMED));
    }

    public List<Subscriber> byUrgency() {
        return subscribers.stream().sorted(BY_URGENCY).toList();
    }

    /** The tag as an argument of a command. */
    public String argument() {
        return ShellWord.of(rollout.reference());
    }

    public Advice subscribeCommand() {
        return Advice.NONE.commandForOthers("subscribe " + argument() + " --into DIR");
    }

    /** The subscribers that are not live, such as {@code 1 failed, 6 staged}; empty if there are none. */
    public String totals() {
        return Stream.of(Standing.values())
                .filter(state -> state != Standing.LIVE && !in(state).isEmpty())
                .map(state -> in(state).size() + " " + state)
                .collect(Collectors.joining(", "));
    }

    public String liveSentence(String subject) {
        int live = in(Standing.LIVE).size();
        return subject + " is live on " + (live == subscribers.size() ? "" : live + " of ")
                + Count.of(subscribers.size(), "machine");
    }

    /** The first few names, and how many more there are. */
    public static String names(List<Subscriber> some) {
        return Count.listed(some.stream().map(subscriber -> subscriber.peer().value()), some.size(), MAX_NAMED);
    }
}
