package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A random week of a team. Each seed has its own mix of mishaps, so that the rare ones also meet quiet surroundings. */
final class Story {
    enum Mishap {
        OUTAGES,
        KILLS,
        LOST_ANSWERS,
        TROUBLE,
        IGNORE_FILE,
        ROLLBACKS,
        PRUNING,
        TRACKER_RESTORES,
        HOME_RESTORES,
        FOLDER_RESTORES,
        DEPARTURES,
        ROLES,
        SELECTIONS
    }

    final SimulatedTeam team;

    private final Random random;
    private final List<String> names;
    private final Set<Mishap> mishaps = EnumSet.noneOf(Mishap.class);
    private final List<SimulatedMachine> authors;
    private final Map<SimulatedMachine, Runnable> homes = new HashMap<>();
    private final Map<SimulatedMachine, SortedMap<String, PathEntry>> folders = new HashMap<>();
    private SimulatedTracker.Backup trackerBackup;
    private boolean reusesNames;
    private boolean hasDisks;

    /** @param hasOneAuthor whether only the first machine's user changes files */
    Story(long seed, Set<Mishap> possible, boolean hasOneAuthor, SimulatedTeam.Maker maker) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        int size = 2 + random.nextInt(4);
        int readers = random.nextInt(3) == 0 ? 1 : 0;
        this.team = new SimulatedTeam(
                size - readers, readers, new Deletions.Limits(random.nextBoolean() ? 3 : 500, 1 << 20), maker);
        this.names = List.of(
                "a", "a", "a", "b", "b", "c", "d", team.machines.getFirst().disk.ignoredName(), "secret", "tmp");
        this.authors = hasOneAuthor ? team.machines.subList(0, 1) : team.machines;
        possible.stream().sorted().filter(_ -> random.nextInt(5) < 2).forEach(mishaps::add);
        team.log("seed " + seed + " with " + mishaps);
    }

    /** Makes the users also swap paths, and take their names again at once. */
    Story reusingNames() {
        reusesNames = true;
        return this;
    }

    /** Makes disks come and go in the folders, and the markers get lost. */
    Story withDisks() {
        hasDisks = true;
        return this;
    }

    void run() {
        for (int count = 10 + random.nextInt(110); count > 0; count--) {
            if (reusesNames && random.nextInt(6) == 0) reuseName(any(authors));
            if (reusesNames && random.nextInt(60) == 0) probeRotation();
            if (hasDisks && random.nextInt(6) == 0) changeDisk(any(team.machines));
            int choice = random.nextInt(100);
            if (choice < 35) edit(any(authors));
            else if (choice < 70) work(any(team.machines));
            else if (choice < 78) settle();
            else if (choice < 80) probe();
            else if (choice < 83) team.passMinute();
            else if (choice < 85) answerHold(any(team.machines));
            else if (!mishaps.isEmpty()) suffer(any(List.copyOf(mishaps)), any(team.machines));
        }
    }

    private <T> T any(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    private String anyPath(SimulatedMachine machine) {
        return machine.disk.nodes.isEmpty() ? newPath(machine) : any(List.copyOf(machine.disk.nodes.keySet()));
    }

    private String newPath(SimulatedMachine machine) {
        List<String> parents = new ArrayList<>(List.of(""));
        machine.disk.nodes.keySet().stream().filter(machine.disk::isFolder).forEach(parents::add);
        return TreePaths.child(any(parents), any(names));
    }

    private void edit(SimulatedMachine machine) {
        if (machine.isGone) return;
        String path = anyPath(machine);
        String other = newPath(machine);
        SimulatedDisk.Node node = machine.disk.nodes.get(path);
        switch (node == null ? 0 : random.nextInt(16)) {
            case 0, 1, 2 -> team.write(machine, machine.disk.isFolder(other) ? other + "/" + any(names) : other);
            case 3, 4 -> team.write(machine, other + "/" + any(names));
            case 5, 6, 7 ->
                team.write(machine, node.isFolder() && random.nextInt(3) > 0 ? path + "/" + any(names) : path);
            case 8, 9 -> team.delete(machine, path);
            case 10 ->
                team.put(machine, other, random.nextBoolean() ? PathEntry.FOLDER : new PathEntry.Link(any(names)));
            case 11 -> {
                if (node.entry() instanceof PathEntry.File file)
                    team.put(
                            machine,
                            path,
                            new PathEntry.File(file.content(), !file.isExecutable(), file.modifiedNanos()));
            }
            default -> {
                if (!TreePaths.isWithin(other, path) && !TreePaths.isWithin(path, other))
                    team.move(machine, path, other);
            }
        }
    }

    private void reuseName(SimulatedMachine machine) {
        List<String> folders = machine.disk.nodes.keySet().stream()
                .filter(machine.disk::isFolder)
                .toList();
        if (machine.isGone || folders.isEmpty()) return;
        String path = any(folders);
        String other = random.nextBoolean() ? any(folders) : newPath(machine);
        if (TreePaths.isWithin(other, path) || TreePaths.isWithin(path, other)) return;
        boolean isSwap = machine.disk.nodes.containsKey(other);
        if (isSwap) team.move(machine, other, "aside");
        team.move(machine, path, other);
        if (isSwap) team.move(machine, "aside", path);
        else team.write(machine, path + "/" + any(names));
    }

    /** An author rotates some folders, or shifts their names and takes the first again. Each colleague's own folders get the new names. */
    private void probeRotation() {
        SimulatedMachine author = any(authors);
        if (team.isTrackerAway || !author.isWriter || !author.isRunning()) return;
        author.holdUp(false);
        team.settle();
        String prefix = "ring" + team.tracker.nextId().tree().content().shortForm() + "-";
        int size = 1 + random.nextInt(3);
        for (int at = 0; at < size; at++) team.write(author, prefix + at + "/file");
        team.settle();
        team.now = team.now.plusSeconds(60); // right after a restore, a missing path is fetched again
        Map<SimulatedMachine, List<Long>> inodes = new LinkedHashMap<>();
        for (SimulatedMachine machine : team.running().toList()) {
            if (!machine.table.state().selection().hasPatterns())
                inodes.put(machine, inodesOf(machine, IntStream.range(0, size).mapToObj(at -> prefix + at)));
        }
        if (!inodes.containsKey(author)) return;

        team.machines.forEach(machine -> machine.hasFailedRename = false);
        boolean isRing = size > 1 && random.nextBoolean();
        for (int at = size; at > 0; at--) team.move(author, prefix + (at - 1), prefix + at);
        if (isRing) team.move(author, prefix + size, prefix + 0);
        else team.write(author, prefix + 0 + "/file");
        if (mishaps.contains(Mishap.KILLS)) any(team.machines).callsToKill = random.nextInt(8);
        for (int count = random.nextInt(4); count > 0; count--) work(any(team.machines));
        team.settle();
        for (SimulatedMachine machine : inodes.keySet()) {
            machine.callsToKill = -1;
            machine.start();
        }
        team.settle();
        inodes.keySet().removeIf(machine -> machine.hasFailedRename);
        inodes.forEach((machine, former) -> assertThat(inodesOf(
                        machine, IntStream.rangeClosed(1, size).mapToObj(at -> prefix + (isRing ? at % size : at))))
                .as("the moved folders of %s", machine.name)
                .isEqualTo(former));
    }

    private static List<Long> inodesOf(SimulatedMachine machine, Stream<String> paths) {
        return paths.map(path -> machine.disk.nodes.containsKey(path) ? TeamFixture.inodeOf(machine, path) : 0L)
                .toList();
    }

    /** Some of what the agent does, so that its table is often out of date. */
    private void work(SimulatedMachine machine) {
        for (int count = 1 + random.nextInt(4); count > 0 && machine.isRunning(); count--) {
            if (random.nextInt(4) > 0) machine.hearEvents();
            if (random.nextInt(4) > 0) machine.finishReads();
            if (random.nextInt(4) > 0) machine.finishFetches();
            if (random.nextInt(4) > 0) machine.hearOfOthers();
            machine.step();
        }
    }

    private void settle() {
        if (!team.isTrackerAway) team.settle();
    }

    /** Whatever is in the way of other paths, and whoever is offline, a new file reaches all that are online at once. */
    private void probe() {
        SimulatedMachine author = any(authors);
        if (team.isTrackerAway || !author.isWriter) return;
        author.holdUp(false);
        String path = "probe" + team.tracker.nextId().tree().content().shortForm();
        if (!author.isRunning()) return;
        // A difference after a restore is a conflict, so the restore has to be noticed first.
        team.settle();
        PathEntry.File file = team.write(author, path);
        team.settle();
        if (!author.isRunning()) return;
        for (SimulatedMachine machine : team.running().toList()) {
            if (machine.table.selects(machine.table.get(path)))
                assertThat(machine.disk.entries())
                        .as("the folder of %s", machine.name)
                        .containsEntry(path, file);
            team.assertStatusIsTrue(machine);
        }
    }

    private void changeDisk(SimulatedMachine machine) {
        if (machine.isGone) return;
        String path = anyPath(machine);
        int choice = random.nextInt(8);
        if (choice == 0) {
            team.log("the marker of " + machine.name + " is lost");
            machine.disk.replaceMarker(SimulatedDisk.NO_MARKER);
        } else if (choice < 3) {
            acceptDisks(machine);
        } else if (machine.disk.mountPoint != null) {
            team.unplug(machine);
        } else if (choice < 6 && machine.unplugged != null && machine.disk.isFolder(machine.unpluggedFrom)) {
            team.plug(machine, machine.unpluggedFrom, machine.unplugged);
        } else if (machine.disk.isFolder(path) && !machine.disk.isIgnored(path)) {
            team.plugForeign(machine, path, any(names));
        }
    }

    private boolean acceptDisks(SimulatedMachine machine) {
        if (!machine.isRunning()) return false;
        List<PathRow> points =
                machine.table.waitingFor(Obstacle.OfDisk.DISK_CHANGED).toList();
        machine.callsToKill = -1;
        machine.awaitOpening();
        for (PathRow point : points) {
            team.log(machine.name + " accepts the disk at " + point.path());
            team.reveal(machine);
            machine.replica.acceptDisk(point.path(), /* deletesMissing= */ false);
        }
        return !points.isEmpty();
    }

    private void answerHold(SimulatedMachine machine) {
        if (!machine.isRunning() || machine.table.count(PathTable.Index.HELD) == 0) return;
        boolean confirms = random.nextBoolean() || authors.size() == 1;
        team.log(machine.name + (confirms ? " confirms" : " takes back") + " the deletions");
        if (confirms) machine.obey(machine.replica::confirmDeletions);
        else machine.obey(() -> machine.replica.takeBackDeletions(""));
    }

    private void suffer(Mishap mishap, SimulatedMachine machine) {
        if (machine.isGone) return;
        switch (mishap) {
            case OUTAGES -> suffer(machine);
            case KILLS -> {
                machine.start();
                machine.callsToKill = random.nextInt(6);
            }
            case LOST_ANSWERS -> machine.changesToLose = 0;
            case TROUBLE -> trouble(machine);
            case IGNORE_FILE -> {
                if (machine.disk.nodes.containsKey(ScanOptions.IGNORE_FILE))
                    team.delete(machine, ScanOptions.IGNORE_FILE);
                else team.write(machine, ScanOptions.IGNORE_FILE);
            }
            case ROLLBACKS -> {
                if (machine.isWriter) team.rollBack(machine);
            }
            case PRUNING -> {
                team.log("the tracker and the history of " + machine.name + " are pruned");
                team.tracker.prune(random.nextInt(3));
                machine.history.clear();
            }
            case TRACKER_RESTORES -> restoreTracker();
            case HOME_RESTORES -> restoreHome(machine);
            case FOLDER_RESTORES -> restoreFolder(machine);
            case DEPARTURES -> depart(machine);
            case SELECTIONS -> select(machine);
            case ROLES -> {
                if (!machine.equals(team.machines.getFirst())) team.setRole(machine, !machine.isWriter);
                team.log(machine.name + (machine.isWriter ? " is a writer" : " is a reader"));
            }
        }
    }

    private void suffer(SimulatedMachine machine) {
        int choice = random.nextInt(8);
        if (choice == 0 || team.isTrackerAway) {
            team.isTrackerAway = !team.isTrackerAway;
        } else if (choice == 1) {
            team.log(machine.name + " is held up");
            machine.holdUp(true);
        } else if (machine.isRunning()) {
            team.log(machine.name + " stops");
            machine.kill();
        } else {
            team.log(machine.name + " starts");
            machine.holdUp(false);
            machine.start();
        }
    }

    /** Often all members narrow at once, while each still has the others' reports. */
    private void select(SimulatedMachine machine) {
        if (!machine.isRunning()) return;
        if (random.nextBoolean()) settle();
        team.running().forEach(SimulatedMachine::report);
        List<SimulatedMachine> narrowing = (random.nextBoolean()
                        ? team.running()
                        : Stream.of(machine).filter(SimulatedMachine::isRunning))
                .toList();
        for (SimulatedMachine member : narrowing) {
            List<String> patterns =
                    List.of(random.nextBoolean() ? any(names) : PathSelection.patternOf(anyPath(member)));
            member.select(any(List.of(
                    PathSelection.ALL,
                    new PathSelection(patterns, List.of()),
                    new PathSelection(List.of(), patterns))));
        }
        for (SimulatedMachine member : narrowing) {
            work(member);
            if (member.isRunning()) member.findKeeper();
        }
        for (SimulatedMachine member : narrowing) {
            if (random.nextInt(4) == 0) edit(any(authors));
            if (member.isRunning()) member.narrow();
        }
    }

    private void trouble(SimulatedMachine machine) {
        String path = anyPath(machine);
        if (!machine.disk.nodes.containsKey(path)) return;
        SimulatedDisk.Trouble trouble = any(List.of(SimulatedDisk.Trouble.values()));
        if (trouble == SimulatedDisk.Trouble.UNFINISHED) team.write(machine, path);
        team.log(path + " on " + machine.name + " has the trouble " + trouble);
        machine.disk.set(path, trouble);
    }

    private void restoreTracker() {
        if (trackerBackup == null || random.nextBoolean()) {
            trackerBackup = team.tracker.backUp();
            return;
        }
        team.tracker.restore(trackerBackup);
        team.log("the tracker is restored to v"
                + team.tracker.head().version().id().number());
    }

    private void restoreHome(SimulatedMachine machine) {
        machine.kill();
        if (random.nextBoolean()) {
            team.log("the home of " + machine.name + " is backed up");
            homes.put(machine, machine.backUpHome());
        } else {
            team.log("the home of " + machine.name + " is restored");
            homes.getOrDefault(machine, () -> machine.forgetHome(new MemoryStorage()))
                    .run();
            team.reveal(machine);
        }
        machine.start();
    }

    /** The backup may have skipped a path. */
    private void restoreFolder(SimulatedMachine machine) {
        if (random.nextBoolean()) {
            folders.put(machine, machine.disk.entries());
            if (random.nextBoolean()) folders.get(machine).remove(anyPath(machine));
            return;
        }
        team.unplug(machine);
        List<ContentId> former = machine.disk.contents("").toList();
        machine.disk.restore(folders.getOrDefault(machine, new TreeMap<>()));
        team.log("the folder of " + machine.name + " is restored to " + SimulatedTeam.describe(machine.disk.entries()));
        team.reveal(machine);
        team.lose(machine, former);
    }

    /** The first machine is the owner. */
    private void depart(SimulatedMachine machine) {
        if (machine.equals(team.machines.getFirst()) || random.nextBoolean()) return;
        team.log(machine.name + " is gone for good");
        machine.kill();
        machine.isGone = true;
        team.lose(machine, machine.disk.contents("").toList());
    }

    /** Ends every mishap, and gives each path that needs a person the remedy that the status would name. */
    void heal() {
        team.log("all is mended");
        team.isTrackerAway = false;
        for (SimulatedMachine machine : team.machines) {
            machine.isWriter &= !machine.isGone;
            machine.spare();
            machine.holdUp(false);
            machine.start();
            if (machine.isRunning() && machine.table.state().selection().hasPatterns())
                machine.select(PathSelection.ALL);
            Map.copyOf(machine.disk.nodes).entrySet().stream()
                    .filter(node -> node.getValue().trouble() != SimulatedDisk.Trouble.NONE)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .forEach(path -> machine.disk.set(path, SimulatedDisk.Trouble.NONE));
        }
        for (int quietMinutes = 0, minutes = 0; quietMinutes < 2 && minutes < 30; minutes++) {
            int versions = team.tracker.chain.size();
            team.settle();
            boolean hasHelped =
                    team.running().toList().stream().filter(this::help).count() > 0;
            team.passMinute();
            team.settle();
            quietMinutes = hasHelped || team.tracker.chain.size() > versions ? 0 : quietMinutes + 1;
        }
    }

    private boolean help(SimulatedMachine machine) {
        // A mount point cannot be deleted or renamed.
        if (machine.disk.mountPoint != null && machine.table.count(Obstacle.OfPlan.NOT_WRITABLE) > 0) {
            team.unplug(machine);
            return true;
        }
        List<PathRow> inTheWay = machine.table
                .waitingFor(Obstacle.OfPlan.IGNORED_FILES_IN_THE_WAY)
                .toList();
        boolean isHeld = machine.table.count(Obstacle.OfPlan.HELD_DELETION) > 0;
        boolean hasSecrets = machine.table.count(Obstacle.OfPlan.WAS_IGNORED) > 0;
        inTheWay.forEach(row -> team.delete(machine, row.path()));
        // A mount point cannot make way for a colleague's file.
        boolean isDiskInTheWay = machine.table
                .waitingFor(Obstacle.OfPlan.NOT_WRITABLE)
                .anyMatch(row -> row.path().equals(machine.disk.mountPoint));
        if (isDiskInTheWay) team.unplug(machine);
        answerHold(machine);
        if (hasSecrets) {
            team.log(machine.name + " confirms the files that were ignored");
            team.reveal(machine);
            machine.replica.confirmFormerlyIgnored();
        }
        return acceptDisks(machine) || !inTheWay.isEmpty() || isDiskInTheWay || isHeld || hasSecrets;
    }
}
