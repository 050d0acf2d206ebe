package dev.fileswarm.agent.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.tracker.artifact.TagHistory;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.rollout.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Machines that sync one folder in virtual time. The planner, the state machine, the lineage, the tag's history and the three-way comparison
 * are the real ones. Folders are maps from a path to a text, and each write has a text of its own, so a lost one shows.
 */
final class SimulatedTeam {
    static final WatchTiming TIMING = WatchTiming.STANDARD;

    /** The tracker keeps so many versions. */
    private static final int KEPT_VERSIONS = 6;

    final Random random;
    final boolean rebases;
    final List<SimulatedMachine> machines = new ArrayList<>();
    final List<Version> versions = new ArrayList<>();

    /** The writes that nobody has replaced, deleted or rolled back. */
    final Set<String> wanted = new HashSet<>();

    /** The writes that a rollback has undone. */
    final Set<String> undone = new HashSet<>();

    /** How often each rare step has happened. */
    final Map<String, Integer> counts = new TreeMap<>();

    private final Map<Map<String, String>, TreeId> trees = new HashMap<>();
    private final Deque<TagHistory.Move> moves = new ArrayDeque<>();
    private final Deque<Version> formerTags = new ArrayDeque<>();

    Version tag;
    long now;
    private long prunedUpTo;
    private int writes;

    record Version(KnownVersion known, Map<String, String> files) {
        long number() {
            return known.number();
        }
    }

    SimulatedTeam(int seed, boolean rebases) {
        this.random = new Random(seed);
        this.rebases = rebases;
        publish(Map.of(), Lineage.NONE);
        int count = 2 + random.nextInt(4);
        for (int number = 0; number < count; number++)
            machines.add(new SimulatedMachine(
                    this, "m" + number, number > 1 && random.nextInt(3) == 0 ? SyncRole.READER : SyncRole.WRITER));
    }

    String newText() {
        return "write " + writes++;
    }

    void count(String step) {
        counts.merge(step, 1, Integer::sum);
    }

    Stream<SimulatedMachine> writers() {
        return machines.stream().filter(SimulatedMachine::isWriter);
    }

    void publish(Map<String, String> files, Lineage lineage) {
        TreeId tree =
                trees.computeIfAbsent(Map.copyOf(files), _ -> TreeId.parse("tree-%064x-100".formatted(trees.size())));
        Lineage included = lineage;
        if (tag != null) {
            included = lineage.union(Lineage.ofNumbers(new TagHistory(List.copyOf(moves)).undoneVersions()));
            formerTags.push(tag);
        }
        KnownVersion known = new KnownVersion(
                versions.size() + 1, tree, included.toAttribute().orElse(null), 0, 0, true);
        versions.add(new Version(known, Map.copyOf(files)));
        moveTag(versions.getLast());
    }

    private void moveTag(Version version) {
        tag = version;
        moves.push(new TagHistory.Move(
                moves.size(), version.number(), Map.of(), "", Outcome.GOOD, false, null, null, 0, 0, 0));
        machines.forEach(SimulatedMachine::hearOfMove);
    }

    /** The machine that rolls back rebuilds the version from its history, and serves it. */
    void rollBack() {
        while (!formerTags.isEmpty()
                && !tag.known().lineage().contains(formerTags.peek().number())) formerTags.pop();
        if (formerTags.isEmpty() || formerTags.peek().number() <= prunedUpTo) return;
        Version target = formerTags.pop();
        for (Version later : versions.subList((int) target.number(), versions.size())) {
            later.files().values().stream()
                    .filter(text -> !target.files().containsValue(text))
                    .forEach(undone::add);
        }
        wanted.removeAll(undone);
        count("rollback");
        moveTag(target);
    }

    void prune() {
        prunedUpTo = Math.max(prunedUpTo, Math.min(versions.size() - KEPT_VERSIONS, tag.number() - 1));
    }

    int copiesOf(Version version) {
        if (version.number() <= prunedUpTo) return 0;
        boolean isRebuilt = version.equals(tag) && version.number() < versions.size();
        return (int) machines.stream()
                        .filter(machine -> machine.serves(version))
                        .count()
                + (isRebuilt ? 1 : 0);
    }

    /** Runs the steps of all machines in the order in which they are due. */
    void pass(Duration time) {
        long end = now + time.toNanos();
        for (int steps = 0; ; steps++) {
            assertThat(steps).as("steps without the time passing").isLessThan(100_000);
            SimulatedMachine next = Collections.min(machines, Comparator.comparingLong(SimulatedMachine::dueNanos));
            if (next.dueNanos() > end) break;
            now = Math.max(now, next.dueNanos());
            next.step();
        }
        now = end;
    }

    /** A reader's writes, and the copies of {@code sync --keep-both}, stay on one disk. */
    Set<String> lostWrites() {
        Set<String> lost = new TreeSet<>(wanted);
        lost.removeAll(tag.files().values());
        machines.forEach(machine -> lost.removeAll(machine.localTexts()));
        return lost;
    }
}
