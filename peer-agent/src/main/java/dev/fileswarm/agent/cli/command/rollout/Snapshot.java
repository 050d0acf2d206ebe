package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.model.Count;
import dev.fileswarm.agent.text.ShellWord;
import dev.fileswarm.agent.tracker.Rollout;
import dev.fileswarm.agent.tracker.Subscriber;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A rollout and its subscribers at one moment, and the phrases that describe them. */
record Snapshot(Rollout rollout, List<Subscriber> subscribers) {
    private static final int MAX_NAMED = 10;

    private static final Comparator<Subscriber> BY_URGENCY = Comparator.comparing(State::of)
            .thenComparing(subscriber -> !subscriber.canary())
            .thenComparing(Subscriber::peer);

    List<Subscriber> in(State state) {
        return subscribers.stream()
                .filter(subscriber -> State.of(subscriber) == state)
                .toList();
    }

    List<Subscriber> byUrgency() {
        return subscribers.stream().sorted(BY_URGENCY).toList();
    }

    /** Whether every online subscriber is live or has failed. */
    boolean isSettled() {
        return Stream.of(State.WAITING, State.DOWNLOADING, State.STAGED)
                .allMatch(state -> in(state).isEmpty());
    }

    /** Whether no online machine holds the version, and every subscriber that lacks it has said that it cannot go on. */
    boolean lacksSource() {
        List<Subscriber> waiting = in(State.WAITING);
        return rollout.completeCopies() == 0
                && !rollout.halted()
                && in(State.DOWNLOADING).isEmpty()
                && !waiting.isEmpty()
                && waiting.stream().allMatch(subscriber -> subscriber.reason() != null);
    }

    /** Such as {@code anna/model:stable v7}. */
    String subject() {
        return rollout.reference() + " v" + rollout.version();
    }

    /** The tag as an argument of a command. */
    String argument() {
        return ShellWord.of(rollout.reference());
    }

    String subscribeCommand() {
        return "fileswarm subscribe " + argument() + " --into DIR";
    }

    /** Such as {@code anna/model v7: canaries first, 1 of 8 live}. */
    String headline() {
        String phase = switch (rollout.phase()) {
            case "staging" -> "staging everywhere";
            case "canary" -> "canaries first";
            default -> rollout.phase();
        };
        String live = subscribers.isEmpty()
                ? "no subscribers"
                : in(State.LIVE).size() + " of " + subscribers.size() + " live";
        return subject() + ": " + phase + ", " + live;
    }

    /** The subscribers that are not live, such as {@code 1 failed, 6 staged}; empty if there are none. */
    String totals() {
        return Stream.of(State.values())
                .filter(state -> state != State.LIVE && !in(state).isEmpty())
                .map(state -> in(state).size() + " " + state)
                .collect(Collectors.joining(", "));
    }

    String liveSentence() {
        int live = in(State.LIVE).size();
        return subject() + " is live on " + (live == subscribers.size() ? "" : live + " of ")
                + Count.of(subscribers.size(), "subscriber");
    }

    /** The first few names, and how many more there are. */
    static String names(List<Subscriber> some) {
        String named = some.stream()
                .limit(MAX_NAMED)
                .map(subscriber -> subscriber.peer().value())
                .collect(Collectors.joining(", "));
        return some.size() <= MAX_NAMED ? named : named + " and " + (some.size() - MAX_NAMED) + " more";
    }
}
