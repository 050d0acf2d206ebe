package dev.fileswarm.agent.sync.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.rollout.Outcome;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a real {@link Replica} on a simulated disk. Hashing and fetching end only when the test lets them. */
class SimulatedMachine implements Folder, Tag, Sources {
    /** The agent is killed. */
    static final class Kill extends RuntimeException {
        private static final long serialVersionUID = 1;

        Kill() {
            super(null, null, false, false);
        }
    }

    final String name;
    final SimulatedDisk disk;

    /** The paths that each content has had. */
    final Map<ContentId, Set<String>> history = new HashMap<>();

    /** The contents that its user has replaced or deleted. */
    final Set<ContentId> discarded = new HashSet<>();

    MemoryStorage storage = new MemoryStorage();
    boolean isWriter;
    boolean isGone;

    /** How many calls are left until the agent is killed, or until an answer of the tracker is lost; negative for never. */
    int callsToKill = -1;

    /** Whether a fault has made a rename fail, so that the machine may have copied a folder instead. */
    boolean hasFailedRename;

    int changesToLose = -1;

    /** Null while the agent does not run. */
    Replica replica;

    PathTable table;

    final SimulatedTeam team;
    final Map<String, PathRow> reads = new LinkedHashMap<>();
    private final Set<ContentId> cache = new HashSet<>();
    final Map<ContentId, Supply> supplies = new LinkedHashMap<>();

    /** The paths that this run has seen leave the tag because of a line. */
    private final Set<String> leftTheTag = new HashSet<>();

    private ChainPosition.Parent kept;
    private ChainPosition.Parent keptElsewhere;
    private boolean hasWaitedAMinute;
    /** While this is set, nothing is ignored. */
    boolean hasStaleRules;

    boolean hasUnreadableRules;
    boolean isMarkerReadOnly;

    /** Whether a program deletes the marker right after its next write. */
    boolean losesNextMarker;

    boolean isRenumbering;

    /** The disk that was last unmounted, and its mount point. */
    SimulatedDisk.Removable unplugged;

    String unpluggedFrom;
    List<String> formerMountPoints = List.of();
    final List<String> notices = new ArrayList<>();

    private boolean isHeldUp;
    private boolean isChanged;

    SimulatedMachine(SimulatedTeam team, String name, boolean isWriter) {
        this(team, name, isWriter, new SimulatedDisk());
    }

    SimulatedMachine(SimulatedTeam team, String name, boolean isWriter, SimulatedDisk disk) {
        this.disk = disk;
        this.team = team;
        this.name = name;
        this.isWriter = isWriter;
    }

    boolean isRunning() {
        return replica != null;
    }

    void start() {
        if (isRunning() || isGone) return;
        table = openTable();
        replica = new Replica(
                new Member(name, table, openFolder(), this, this, team.limits, () -> team.now, _ -> false), role());
    }

    PathTable openTable() {
        return new PathTable(storage);
    }

    Folder openFolder() {
        return this;
    }

    /** Call this before a command that looks at the folder. */
    void awaitOpening() {}

    /** Ends the faults that are still to come. */
    void spare() {
        callsToKill = -1;
    }

    /** Returns how to restore the home. Call this while the agent does not run. */
    Runnable backUpHome() {
        MemoryStorage backup = storage.copy();
        return () -> forgetHome(backup.copy());
    }

    void kill() {
        storage.crash();
        replica = null;
        keptElsewhere = null;
        leftTheTag.clear();
        reads.clear();
        supplies.values().removeIf(supply -> supply != Supply.READY);
        callsToKill = -1;
        hasWaitedAMinute = false;
    }

    void holdUp(boolean is) {
        isHeldUp = is;
    }

    Replica.Role role() {
        if (!isWriter) return Replica.Role.READER;
        return isHeldUp ? Replica.Role.HELD_UP_WRITER : Replica.Role.WRITER;
    }

    /** Tells the replica of all that has happened, and returns whether there was anything. */
    boolean catchUp() {
        boolean hasNews = hearEvents();
        hasNews |= finishReads();
        hasNews |= finishFetches();
        hasNews |= hearOfOthers();
        return hasNews;
    }

    /** Catches up and takes a step, and returns whether either had anything to do. */
    boolean work() {
        boolean hasNews = catchUp();
        return step() || hasNews;
    }

    boolean hearEvents() {
        List<String> paths = List.copyOf(disk.events);
        disk.events.clear();
        replica.look(paths);
        return !paths.isEmpty();
    }

    boolean finishReads() {
        List<PathRow> asked = List.copyOf(reads.values());
        reads.clear();
        for (PathRow row : asked) {
            SimulatedDisk.Node node = disk.nodes.get(row.path());
            boolean isSame = node != null && node.identity().equals(row.disk().identity());
            replica.hashed(row, isSame ? Local.of(node.entry(), node.identity()) : Local.UNSEEN);
            // Half of the files are too large for the cache.
            if (isSame
                    && node.entry() instanceof PathEntry.File file
                    && file.content().sizeBytes() % 2 == 0) cache.add(file.content());
        }
        return !asked.isEmpty();
    }

    boolean finishFetches() {
        supplies.keySet().removeIf(content -> table.wanting(content).findAny().isEmpty());
        boolean hasChanged = false;
        for (ContentId content : List.copyOf(supplies.keySet())) {
            Supply former = supplies.get(content);
            Supply next = former == Supply.READY || isObtainable(content)
                    ? Supply.READY
                    : former == Supply.GONE ? former : Supply.NO_SOURCE;
            if (next == former) continue;
            supplies.put(content, next);
            replica.supplyChanged(content);
            hasChanged = true;
        }
        return hasChanged;
    }

    boolean isObtainable(ContentId content) {
        return history.containsKey(content) || team.running().anyMatch(machine -> machine.serves(content));
    }

    boolean serves(ContentId content) {
        return cache.contains(content)
                || table.holding(content).anyMatch(row -> {
                    SimulatedDisk.Node node = disk.nodes.get(row.path());
                    return node != null && node.identity().equals(row.disk().identity());
                });
    }

    boolean hearOfOthers() {
        replica.lookAtDisks();
        replica.become(role());
        team.running()
                .filter(other -> !other.equals(this) && other.table.hasAll())
                .forEach(other -> replica.delivered(other.table.state().head().id()));
        TableState.Head known = table.state().head();
        boolean isBehind = known == null
                || !known.id().equals(team.tracker.head().version().id());
        if (isBehind) replica.tagMayHaveMoved();
        return isBehind;
    }

    /** Tells the tracker which version this machine keeps whole. */
    void report() {
        kept = replica.keepsAll() ? table.state().head().id() : null;
    }

    /** Withdraws the report, and looks for a member that keeps all. The answer is used later, when the others may have narrowed too. */
    void findKeeper() {
        report();
        keptElsewhere = team.running()
                .filter(other -> other.kept != null && !other.equals(this))
                .map(other -> other.kept)
                .findFirst()
                .orElse(null);
    }

    void narrow() {
        try {
            if (keptElsewhere != null) replica.narrow(keptElsewhere);
        } catch (Kill e) {
            killed();
        } catch (IOException e) {
            failed(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        keptElsewhere = null;
    }

    void select(PathSelection selection) {
        awaitOpening();
        team.log(name + " selects " + selection);
        keptElsewhere = null;
        obey(() -> replica.select(selection));
    }

    /** Runs a user's command. It can be killed, since its commit renews the marker. */
    void obey(Runnable command) {
        try {
            command.run();
        } catch (Kill e) {
            killed();
        }
    }

    void passMinute() {
        finishFetches();
        hasWaitedAMinute = true;
        supplies.replaceAll((_, supply) -> supply == Supply.NO_SOURCE ? Supply.GONE : supply);
        retryAll();
    }

    void retryAll() {
        Obstacle.REASONS.forEach(replica::retry);
    }

    void forgetHome(MemoryStorage restored) {
        kill();
        storage = restored;
        kept = null;
        history.clear();
        cache.clear();
        supplies.clear();
    }

    /** Returns whether there was anything to do. */
    boolean step() {
        try {
            if (!replica.hasWork()) {
                if (isChanged) replica.renewMarker();
                isChanged = false;
                return false;
            }
            isChanged = true;
            replica.become(role());
            replica.step();
        } catch (Kill e) {
            killed();
        } catch (IOException e) {
            failed(e);
        } catch (AgentException | InterruptedException e) {
            throw new AssertionError(e);
        }
        return true;
    }

    void killed() {
        team.log(name + " is killed");
        kill();
    }

    void failed(IOException cause) {
        team.log(name + ": " + cause.getMessage());
    }

    private void mayBeKilled() {
        if (callsToKill-- == 0) throw new Kill();
    }

    @Override
    public void forgetRules() {
        hasStaleRules = false;
    }

    @Override
    public boolean isListed(String path, boolean isFolder) throws IOException {
        if (hasUnreadableRules) throw new IOException("cannot use the ignore file");
        return !hasStaleRules && disk.isListed(path);
    }

    @Override
    public Local examine(PathRow row) {
        SimulatedDisk.Node node = disk.nodes.get(row.path());
        if (node == null) return Local.ABSENT;
        if (!row.isTracked() && hasUnreadableRules)
            return Local.blocked(Obstacle.OfDisk.UNREADABLE.alone(), node.isFolder(), Local.NO_IDENTITY);
        if (!row.isTracked() && !hasStaleRules && disk.isIgnored(row.path())) {
            disk.contents(row.path()).forEach(content -> team.sawIgnored(this, content));
            Obstacle cause = disk.isListed(row.path()) ? Obstacle.LISTED : Obstacle.OfDisk.IGNORED.alone();
            return Local.blocked(cause, node.isFolder(), node.identity());
        }
        return switch (node.trouble()) {
            case UNREADABLE -> Local.blocked(Obstacle.OfDisk.UNREADABLE.alone(), node.isFolder(), node.identity());
            case UNFINISHED -> Local.blocked(Obstacle.OfDisk.UNFINISHED.alone(), node.isFolder(), node.identity());
            case NONE, LOCKED -> {
                if (!(node.entry() instanceof PathEntry.File)) yield Local.of(node.entry(), node.identity());
                yield row.disk().entry() != null && row.disk().identity().equals(node.identity())
                        ? row.disk()
                        : Local.unread(node.identity());
            }
        };
    }

    @Override
    public Collection<String> list(String path) {
        return disk.nodes.keySet().stream()
                .filter(inner -> TreePaths.parent(inner).equals(path))
                .map(TreePaths::name)
                .toList();
    }

    @Override
    public Collection<String> pendingPaths() {
        return List.copyOf(disk.events);
    }

    @Override
    public void read(PathRow row) {
        reads.put(row.path(), row);
    }

    @Override
    public List<Outcome> place(List<Placement> placements) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Placement placement : placements) {
            mayBeKilled();
            outcomes.add(place(placement.row(), placement.next()));
        }
        mayBeKilled();
        return outcomes;
    }

    @Override
    public List<Outcome> release(List<Placement> removals) {
        Set<ContentId> kept = Set.copyOf(history.keySet());
        try {
            return place(removals);
        } finally {
            team.released();
            history.keySet().retainAll(kept);
            removals.forEach(removal -> {
                if (removal.row().disk().entry() instanceof PathEntry.File file) cache.remove(file.content());
            });
        }
    }

    private Outcome place(PathRow row, PathEntry next) {
        Optional<Outcome> refusal = refusalOf(row).or(() -> refusalBelow(TreePaths.parent(row.path())));
        if (refusal.isPresent()) return refusal.get();
        SimulatedDisk.Node former = disk.nodes.get(row.path());
        if (former != null && !former.isFolder() && former.trouble() == SimulatedDisk.Trouble.LOCKED)
            return new Outcome.Failed(Obstacle.OfPlan.OPEN.alone());
        if (disk.subtree(row.path()).size() > 1)
            return list(row.path()).stream()
                            .allMatch(inner ->
                                    table.get(row.path() + "/" + inner).disk().exists())
                    ? new Outcome.Failed(Obstacle.OfPlan.NOT_WRITABLE.alone())
                    : new Outcome.Stale();
        if (next instanceof PathEntry.File file)
            assertThat(supplies.get(file.content())).isEqualTo(Supply.READY);

        if (next == null && former != null && !former.isFolder())
            assertThat(disk.isListed(row.path()) || leftTheTag.contains(row.path()))
                    .as("whether %s deletes %s, which a line has named", name, row.path())
                    .isFalse();
        team.log("  " + name + " places " + row.path() + " = " + SimulatedTeam.describe(next));
        disk.contents(row.path())
                .forEach(content ->
                        history.computeIfAbsent(content, _ -> new HashSet<>()).add(row.path()));
        disk.delete(row.path());
        return new Outcome.Done(
                next == null
                        ? Local.ABSENT
                        : Local.of(next, disk.write(row.path(), next).identity()));
    }

    private Optional<Outcome> refusalOf(PathRow row) {
        if (row.path().equals(disk.mountPoint))
            return Optional.of(new Outcome.Failed(Obstacle.OfPlan.NOT_WRITABLE.alone()));
        SimulatedDisk.Node node = disk.nodes.get(row.path());
        boolean isExpected = node == null
                ? !row.disk().exists()
                : Local.of(node.entry(), node.identity())
                        .identity()
                        .equals(row.disk().identity());
        return isExpected ? Optional.empty() : Optional.of(new Outcome.Stale());
    }

    private Optional<Outcome> refusalBelow(String folder) {
        if (!disk.isFolder(folder)) return Optional.of(new Outcome.Stale());
        boolean isWritable = folder.isEmpty() || disk.nodes.get(folder).trouble() == SimulatedDisk.Trouble.NONE;
        return isWritable ? Optional.empty() : Optional.of(new Outcome.Failed(Obstacle.OfPlan.NOT_WRITABLE.alone()));
    }

    @Override
    public Outcome rename(PathRow from, String to) {
        mayBeKilled();
        Optional<Outcome> refusal = refusalOf(from)
                .or(() -> refusalOf(PathRow.empty(to)))
                .or(() -> refusalBelow(TreePaths.parent(from.path())))
                .or(() -> refusalBelow(TreePaths.parent(to)));
        if (refusal.isPresent()) return refusal.get();
        team.log("  " + name + " renames " + from.path() + " to " + to);
        disk.move(from.path(), to);
        mayBeKilled();
        return new Outcome.Done(
                from.disk().entry() == null
                        ? Local.UNSEEN
                        : Local.of(from.disk().entry(), disk.nodes.get(to).identity()));
    }

    @Override
    public Marker readMarker() {
        return disk.marker;
    }

    @Override
    public long newGeneration() {
        return disk.tick();
    }

    @Override
    public long writeMarker(long generation) throws IOException {
        mayBeKilled();
        if (isMarkerReadOnly) throw new IOException("the marker cannot be written");
        disk.marker = losesNextMarker ? SimulatedDisk.NO_MARKER : new Marker(Set.of(generation), disk.tick());
        losesNextMarker = false;
        mayBeKilled();
        return disk.marker.stamp();
    }

    @Override
    public boolean keepsFileNumbers(String path) {
        return !isRenumbering;
    }

    @Override
    public boolean isNewToDisk(PathRow row) {
        return disk.isCreatedAfter(row.path(), row.base().identity().changedNanos());
    }

    @Override
    public void tellRestored() {
        notices.add("restored");
    }

    @Override
    public void tellMissing(PathList paths) {
        notices.add("missing " + paths.paths());
    }

    @Override
    public Collection<String> mountPoints() {
        return Stream.ofNullable(disk.mountPoint).toList();
    }

    @Override
    public Collection<String> formerMountPoints() {
        return formerMountPoints;
    }

    @Override
    public String diskAt(String path, boolean isFolder) {
        return path.equals(disk.mountPoint) ? disk.mounted.name() : null;
    }

    @Override
    public void read(PathTable known, Reader reader) throws IOException, InterruptedException {
        mayBeKilled();
        if (team.isTrackerAway) throw new IOException("the tracker is away");
        Reader noting = new Reader() {
            @Override
            public void snapshot(Snapshot snapshot) throws IOException {
                leftTheTag.clear();
                reader.snapshot(snapshot);
            }

            @Override
            public void version(Version version) throws IOException, InterruptedException {
                for (Edit edit : version.edits()) {
                    if (version.mark() == SyncMark.IGNORED && edit.next() == null) leftTheTag.add(edit.path());
                    else leftTheTag.remove(edit.path());
                }
                reader.version(version);
            }
        };
        team.tracker.read(known, noting, team::skipped);
    }

    @Override
    public Optional<ChainPosition.Parent> publish(
            TableState.Head parent, List<Edit> edits, SyncMark mark, Consumer<TreeId> beforeSending)
            throws IOException {
        assertThat(isWriter).isTrue();
        ChainPosition.Parent id = team.tracker.nextId();
        beforeSending.accept(id.tree());
        mayBeKilled();
        if (team.isTrackerAway) throw new IOException("the tracker is away");
        if (!team.tracker.head().version().id().equals(parent.id())) return Optional.empty();
        team.publish(new Version(id, name, mark, false, edits));
        mayBeKilled();
        if (changesToLose-- == 0) throw new IOException("the answer is lost");
        return Optional.of(id);
    }

    @Override
    public Supply want(ContentId content) {
        return supplies.computeIfAbsent(content, _ -> Supply.COMING);
    }

    @Override
    public boolean isLost(ContentId content) {
        return hasWaitedAMinute && !serves(content);
    }

    @Override
    public boolean isAbsent(String author) {
        return team.machines.stream()
                .filter(machine -> machine.isWriter)
                .noneMatch(machine -> author.isEmpty() ? !machine.isRunning() : machine.name.equals(author));
    }

    @Override
    public boolean isFormer(String path, ContentId content) {
        return history.getOrDefault(content, Set.of()).contains(path);
    }
}
