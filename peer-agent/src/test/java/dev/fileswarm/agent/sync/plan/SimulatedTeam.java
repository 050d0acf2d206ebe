package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.sync.table.Deletions;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Machines, their users and their tracker. It keeps account of the writes that have to survive, and of those that must stay local. */
final class SimulatedTeam {
    private static final int MAX_SETTLING_STEPS = 300;

    /** These paths do not make a folder differ from the tag in anything that was meant to be synced. */
    private static final Set<Obstacle.Reason> HARMLESS =
            Set.of(Obstacle.OfPlan.LEFT_OVER, Obstacle.OfPlan.STAYS_LOCAL, Obstacle.OfPlan.DEPENDS);

    final SimulatedTracker tracker = new SimulatedTracker();
    final List<SimulatedMachine> machines = new ArrayList<>();
    final Deletions.Limits limits;
    Instant now = Instant.EPOCH.plus(Duration.ofDays(1));
    boolean isTrackerAway;

    /** The contents that no user has replaced or deleted. */
    final Set<ContentId> alive = new LinkedHashSet<>();

    /** The contents that a machine has found ignored or that were written after a line, and that its user has not made visible. */
    private final Map<ContentId, SimulatedMachine> secrets = new HashMap<>();

    private final Map<ContentId, Set<SimulatedMachine>> movers = new HashMap<>();
    private final Set<ContentId> published = new HashSet<>();
    private final List<String> log = new ArrayList<>();
    private int writes;

    /** Makes the machines. */
    interface Maker {
        SimulatedMachine make(SimulatedTeam team, String name, boolean isWriter);
    }

    SimulatedTeam(int writers, int readers, Deletions.Limits limits) {
        this(writers, readers, limits, SimulatedMachine::new);
    }

    SimulatedTeam(int writers, int readers, Deletions.Limits limits, Maker maker) {
        this.limits = limits;
        for (String name : List.of("anna", "ben", "carl", "dora", "eve").subList(0, writers + readers))
            machines.add(maker.make(this, name, machines.size() < writers));
        machines.forEach(SimulatedMachine::start);
        settle();
    }

    Stream<SimulatedMachine> running() {
        return machines.stream().filter(SimulatedMachine::isRunning);
    }

    void log(String line) {
        log.add(line);
    }

    /** What has happened, and where it has ended. */
    String story() {
        StringBuilder story =
                new StringBuilder(String.join("\n", log.subList(Math.max(0, log.size() - 400), log.size())));
        story.append("\ntag: ").append(describe(tracker.head().entries()));
        for (SimulatedMachine machine : machines) {
            story.append("\n").append(machine.name).append(": ").append(describe(machine.disk.entries()));
            machine.table
                    .below("")
                    .filter(row -> !row.isSettled())
                    .forEach(row -> story.append("\n    %s: head %s, base %s, disk %s, %s"
                            .formatted(
                                    row.path(),
                                    describe(row.head().entry()),
                                    describe(row.base().entry()),
                                    row.disk().obstacle() == null
                                            ? describe(row.disk().entry())
                                            : row.disk().obstacle().reason(),
                                    row.waiting())));
        }
        return story.toString();
    }

    static String describe(Map<String, PathEntry> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + describe(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    static String describe(PathEntry entry) {
        return switch (entry) {
            case null -> "-";
            case PathEntry.Folder _ -> "folder";
            case PathEntry.Link link -> "link " + link.target();
            case PathEntry.File file -> "#" + file.content().sizeBytes() + (file.isExecutable() ? "x" : "");
        };
    }

    /** Writes a content that no file has had. */
    PathEntry.File write(SimulatedMachine machine, String path) {
        PathEntry.File file = machine.disk.fileOf(++writes);
        put(machine, path, file);
        alive.add(file.content());
        if (machine.disk.isListed(path)) secrets.put(file.content(), machine);
        return file;
    }

    void put(SimulatedMachine machine, String path, PathEntry entry) {
        String parent = TreePaths.parent(path);
        if (!machine.disk.isFolder(parent)) put(machine, parent, PathEntry.FOLDER);
        log(machine.name + " writes " + path + " = " + describe(entry));
        change(machine, path, () -> machine.disk.write(path, entry));
    }

    void delete(SimulatedMachine machine, String path) {
        log(machine.name + " deletes " + path);
        change(machine, path, () -> machine.disk.delete(path));
    }

    void move(SimulatedMachine machine, String from, String to) {
        if (from.equals(machine.disk.mountPoint)) unplug(machine);
        log(machine.name + " moves " + from + " to " + to);
        if (from.equals(ScanOptions.IGNORE_FILE)) reveal(machine);
        machine.disk.contents(from).forEach(secrets::remove);
        machine.disk
                .contents(from)
                .forEach(content ->
                        movers.computeIfAbsent(content, _ -> new HashSet<>()).add(machine));
        change(machine, to, () -> machine.disk.move(from, to));
    }

    /** A reader cannot discard what another machine has, unless the tag has already taken the reader's move of it for a deletion. */
    private void change(SimulatedMachine machine, String path, Runnable change) {
        if (path.equals(ScanOptions.IGNORE_FILE)) reveal(machine);
        if (machine.disk.holdsMount(path)) unplug(machine);
        List<ContentId> former = machine.disk.contents(path).toList();
        change.run();
        for (ContentId content : former) {
            if (machine.disk.contents(path).noneMatch(content::equals)) machine.discarded.add(content);
        }
        setRole(machine, machine.isWriter);
        forgetIfNowhere(former);
        former.stream()
                .filter(content ->
                        machine.discarded.contains(content) && hasMoved(machine, content) && !isInTag(content))
                .forEach(alive::remove);
    }

    /** Mounts a new disk with one file, which must not be published until the user has accepted the disk. */
    void plugForeign(SimulatedMachine machine, String folder, String name) {
        PathEntry.File file = machine.disk.fileOf(++writes);
        secrets.put(file.content(), machine);
        plug(machine, folder, machine.disk.format("disk" + writes, Map.of(name, file)));
    }

    /** A write that only a hidden folder or an unmounted disk has need not survive. */
    void plug(SimulatedMachine machine, String folder, SimulatedDisk.Removable disk) {
        log(machine.name + " mounts " + disk.name() + " at " + folder);
        List<ContentId> hidden = machine.disk.contents(folder).toList();
        machine.disk.mount(folder, disk);
        lose(machine, hidden);
    }

    void unplug(SimulatedMachine machine) {
        if (machine.disk.mountPoint == null) return;
        log(machine.name + " unmounts " + machine.disk.mountPoint);
        machine.unpluggedFrom = machine.disk.mountPoint;
        List<ContentId> gone = machine.disk.contents(machine.unpluggedFrom).toList();
        machine.unplugged = machine.disk.unmount();
        lose(machine, gone);
    }

    private boolean hasMoved(SimulatedMachine machine, ContentId content) {
        return movers.getOrDefault(content, Set.of()).contains(machine);
    }

    private boolean isInTag(ContentId content) {
        return tracker.head().entries().values().stream()
                .anyMatch(entry ->
                        entry instanceof PathEntry.File file && file.content().equals(content));
    }

    /** A new writer publishes what its user has done as a reader. */
    void setRole(SimulatedMachine machine, boolean isWriter) {
        machine.isWriter = isWriter;
        if (isWriter) alive.removeAll(machine.discarded);
    }

    /** Call this after a disk was lost. A move that was published as a deletion may have lacked its other half. */
    void lose(SimulatedMachine machine, List<ContentId> contents) {
        forgetIfNowhere(contents);
        contents.stream().filter(content -> hasMoved(machine, content)).forEach(alive::remove);
    }

    /** The member that was to keep a file may be a reader whose user has just deleted it. */
    void released() {
        machines.forEach(machine -> forgetIfNowhere(List.copyOf(machine.discarded)));
    }

    private void forgetIfNowhere(List<ContentId> contents) {
        contents.stream().filter(content -> !isOnADisk(content)).forEach(alive::remove);
    }

    private boolean isOnADisk(ContentId content) {
        return machines.stream()
                .anyMatch(
                        machine -> !machine.isGone && machine.disk.contents("").anyMatch(content::equals));
    }

    void sawIgnored(SimulatedMachine machine, ContentId content) {
        if (!published.contains(content)) secrets.put(content, machine);
    }

    /** The machine's user has done something that may make its ignored files visible. */
    void reveal(SimulatedMachine machine) {
        secrets.values().removeIf(machine::equals);
    }

    void publish(Tag.Version version) {
        log("  v" + version.id().number() + " by " + version.author() + " " + version.mark() + ": "
                + version.edits().stream()
                        .map(edit -> edit.path() + " " + describe(edit.former()) + ">" + describe(edit.next())
                                + (edit.movedFrom() == null ? "" : " from " + edit.movedFrom()))
                        .toList());
        for (Edit edit : version.edits()) {
            if (!(edit.next() instanceof PathEntry.File file)) continue;
            assertThat(secrets).as("the ignored files").doesNotContainKey(file.content());
            published.add(file.content());
        }
        tracker.append(version);
    }

    /**
     * Once a revert is pruned, only the author of the reverted entry can tell that nobody has seen it. Any other machine that has it then
     * moves it to its history.
     */
    void skipped(Tag.Version version) {
        if (version.mark() != SyncMark.UNSEEN) return;
        for (Edit edit : version.edits()) {
            if (edit.former() instanceof PathEntry.File file && isHeldBeyondItsAuthor(file))
                alive.remove(file.content());
        }
    }

    private boolean isHeldBeyondItsAuthor(PathEntry.File file) {
        return machines.stream()
                .anyMatch(machine -> machine.table
                        .holding(file.content())
                        .anyMatch(row -> !machine.table.state().isUnsent(row.base())));
    }

    /** A rollback discards what it replaces, whether or not its author has had that. */
    void rollBack(SimulatedMachine author) {
        if (tracker.chain.size() < 2) return;
        log(author.name + " rolls v" + tracker.head().version().id().number() + " back");
        Map<String, PathEntry> former =
                tracker.chain.get(tracker.chain.size() - 2).entries();
        tracker.head().entries().forEach((path, entry) -> {
            if (entry instanceof PathEntry.File file && !PathEntry.areEqual(file, former.get(path)))
                alive.remove(file.content());
        });
        tracker.push(author.name, former, /* isRollback= */ true);
    }

    /** Lets the running machines do all that they can without time passing. */
    void settle() {
        for (int count = 0; count < MAX_SETTLING_STEPS; count++) {
            boolean isBusy = false;
            for (SimulatedMachine machine : running().toList()) isBusy |= machine.work();
            if (!isBusy) return;
        }
        throw new AssertionError("the machines do not come to rest");
    }

    void passMinute() {
        log("a minute passes");
        now = now.plusSeconds(60);
        running().forEach(SimulatedMachine::passMinute);
    }

    /** Checks that a machine's folder is the tag's, except at and below the paths that its table lists with a reason. */
    void assertStatusIsTrue(SimulatedMachine machine) {
        Set<String> paths = new TreeSet<>(machine.disk.nodes.keySet());
        paths.addAll(tracker.head().entries().keySet());
        for (String path : paths) {
            PathEntry head = tracker.head().find(path);
            SimulatedDisk.Node node = machine.disk.nodes.get(path);
            if (PathEntry.areEqual(head, node == null ? null : node.entry())
                    || (head == null && machine.disk.isIgnored(path))) continue;
            assertThat(Stream.concat(machine.table.above(path).stream(), Stream.of(machine.table.get(path))))
                    .as("the reason why %s differs on %s", path, machine.name)
                    .anyMatch(row -> row.waiting() != null);
        }
    }

    /** Checks the end of a story, when all machines that are left are online and nothing is in their way. */
    void assertAllIsWell() {
        for (SimulatedMachine machine : running().toList()) {
            assertStatusIsTrue(machine);
            machine.table.below("").filter(row -> row.waiting() != null).forEach(row -> {
                if (!machine.isWriter && machine.disk.isListed(row.path())) return; // a reader's own line
                assertThat(row.waiting().reason())
                        .as("%s on %s", row.path(), machine.name)
                        .isIn(HARMLESS);
                if (machine.isWriter)
                    assertThat(row.waiting().reason())
                            .as("%s on %s", row.path(), machine.name)
                            .isEqualTo(Obstacle.OfPlan.LEFT_OVER);
            });
        }
        assertThat(alive.stream().filter(content -> !isOnADisk(content)).map(ContentId::sizeBytes))
                .as("the lost writes")
                .isEmpty();

        int versions = tracker.chain.size();
        running().toList().forEach(machine -> {
            machine.kill();
            machine.start();
        });
        settle();
        passMinute();
        settle();
        assertThat(tracker.chain).as("the versions after a restart").hasSize(versions);
    }
}
