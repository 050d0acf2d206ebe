package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.ThreeWay;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.folder.working.Ancestry;
import dev.fileswarm.agent.folder.working.KnownVersion;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.watch.SimulatedTeam.Version;
import dev.fileswarm.agent.watch.WatchMachine.Arrival;
import dev.fileswarm.agent.watch.WatchMachine.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** One machine of a {@link SimulatedTeam}: its disk, its base, and the steps that its {@link WatchMachine} asks for. */
final class SimulatedMachine {
    /** While this file exists, {@link #IGNORED} is left out if it is new. */
    static final String IGNORE_FILE = ".ignore";

    static final String IGNORED = "b";

    /** History lists so many versions, and the pinned ancestor. */
    private static final int KEPT_VERSIONS = 4;

    private static final String LOCAL_MARK = " (conflict, ";

    final Map<String, String> disk = new TreeMap<>();

    private final SimulatedTeam team;
    private final String name;
    private final List<KnownVersion> known = new ArrayList<>();
    private final Map<String, String> base = new TreeMap<>();
    private List<Version> parts;
    private Version served;
    private SyncState state;

    /** Null while the machine is off. */
    private WatchMachine machine;

    private long startNanos;
    private String openPath = "";
    private long lost;
    private long lostNanos;
    private long skipped;

    SimulatedMachine(SimulatedTeam team, String name, SyncRole role) {
        this.team = team;
        this.name = name;
        this.state = SyncState.of(role).sharing(1);
        this.served = team.tag;
        setBase(team.tag, "");
        setOnline(true);
    }

    boolean isWriter() {
        return state.role() == SyncRole.WRITER;
    }

    boolean isOnline() {
        return machine != null;
    }

    boolean serves(Version version) {
        return isOnline() && served.equals(version);
    }

    void setOnline(boolean isOnline) {
        if (isOnline == isOnline()) return;
        machine = isOnline ? new WatchMachine(SimulatedTeam.TIMING, /* isRestored= */ true) : null;
        startNanos = team.now;
        lost = 0;
        skipped = 0;
        hearOfMove();
    }

    void hearOfMove() {
        if (isOnline())
            machine.request(
                    Step.UPDATE,
                    now() + team.random.nextLong(Duration.ofSeconds(1).toNanos()));
    }

    /** Closes the file that was open. The empty path opens none. */
    void open(String path) {
        openPath = disk.containsKey(path) ? path : "";
    }

    /** Replaces whatever is in the way, as the user has had it. A null text deletes. */
    void save(String path, String text) {
        for (String other : List.copyOf(disk.keySet())) {
            if (other.equals(path) || areInEachOthersWay(other, path)) team.wanted.remove(disk.remove(other));
        }
        if (text != null) disk.put(path, text);
        if (text != null) team.wanted.add(text);
        if (!disk.containsKey(openPath)) openPath = "";
        if (isOnline()) machine.saved(Path.of(path), now());
    }

    private static boolean areInEachOthersWay(String one, String other) {
        return TreePaths.isBelow(one, other) || TreePaths.isBelow(other, one);
    }

    /** What a push would publish. */
    Map<String, String> published() {
        Map<String, String> files = new TreeMap<>(disk);
        files.keySet()
                .removeIf(path -> path.contains(LOCAL_MARK)
                        || (path.equals(IGNORED) && disk.containsKey(IGNORE_FILE) && !base.containsKey(path)));
        if (isDeferring())
            files.compute(openPath, (_, _) -> parts.getLast().files().get(openPath));
        return files;
    }

    Collection<String> localTexts() {
        Map<String, String> local = new HashMap<>(disk);
        if (isWriter()) local.keySet().removeAll(published().keySet());
        return local.values();
    }

    boolean isAtTag() {
        return ancestry().isAt(team.tag.known());
    }

    /** Whether the file that an update has left out is still open. */
    private boolean isDeferring() {
        return parts.size() > 1
                && !Objects.equals(base.get(openPath), parts.getLast().files().get(openPath));
    }

    long dueNanos() {
        return isOnline() ? team.now + machine.nanosToNext(now()) : Long.MAX_VALUE;
    }

    private long now() {
        return team.now - startNanos;
    }

    void step() {
        WatchTiming timing = SimulatedTeam.TIMING;
        switch (machine.begin(now()).orElseThrow()) {
            case UPDATE -> machine.updateEnded(update(), now());
            case PUSH -> machine.pushEnded(push(), now());
            case PROBE -> {
                if (parts.size() > 1 && !isDeferring()) machine.request(Step.UPDATE, now());
                machine.request(Step.PROBE, now() + 4 * timing.settleNanos());
            }
            case WALK -> {
                if (now() == 0) machine.changed(now()); // later changes have events
                machine.request(Step.UPDATE, now());
                machine.request(Step.WALK, now() + timing.routineNanos());
            }
            case TIDY -> {
                if (equals(team.machines.getFirst())) team.prune();
            }
        }
    }

    private Ancestry ancestry() {
        List<KnownVersion> versions = parts.stream().map(Version::known).toList();
        Lineage lineage = versions.stream()
                .map(KnownVersion::lineage)
                .reduce(Lineage::intersection)
                .orElseThrow();
        return new Ancestry(versions, List.copyOf(known), lineage);
    }

    private Arrival update() {
        Version tag = team.tag;
        skipped = 0;
        SyncPlanner.Step step = SyncPlanner.next(ancestry(), tag.known(), state.role());
        if (step == SyncPlanner.Step.STAY || (ancestry().endsWith(tag.known()) && isDeferring())) {
            if (team.copiesOf(tag) > 1) state = state.sharing(tag.number());
            return Arrival.CURRENT;
        }
        boolean keepsBoth = step == SyncPlanner.Step.REBASE && team.rebases && !rebase(tag);
        if (team.copiesOf(tag) == 0) return maySkip(tag) ? Arrival.SKIPPED : Arrival.FAILED;
        receive(tag, keepsBoth);
        state = state.sharing(tag.number());
        served = tag;
        return Arrival.UPDATED;
    }

    /** Without an ancestor, the sync holds, and its user repeats it with {@code --keep-both}. */
    private boolean rebase(Version tag) {
        List<KnownVersion> shared = ancestry().sharedWith(tag.known());
        team.count(shared.isEmpty() ? "no ancestor" : "rebase");
        if (shared.isEmpty()) return false;
        state = state.carrying(ancestry().lineage());
        setBase(team.versions.get((int) shared.getFirst().number() - 1), "");
        return true;
    }

    private boolean maySkip(Version tag) {
        if (lost != tag.number()) lostNanos = team.now;
        lost = tag.number();
        if (!isWriter() || team.now - lostNanos < SimulatedTeam.TIMING.skipNanos()) return false;
        int online = (int) team.writers().filter(SimulatedMachine::isOnline).count();
        SyncPlanner.Stall stall = new SyncPlanner.Stall(
                online, team.copiesOf(parts.getLast()), !published().equals(base));
        if (SyncPlanner.maySkip(ancestry(), tag.known(), stall)) skipped = tag.number();
        return skipped != 0;
    }

    private void receive(Version next, boolean keepsBoth) {
        String mark = isWriter() && !keepsBoth ? " (conflict from " : LOCAL_MARK;
        Set<String> paths = new TreeSet<>(base.keySet());
        paths.addAll(next.files().keySet());
        String deferred = "";
        Map<String, String> written = new TreeMap<>();
        for (String path : paths) {
            ThreeWay change = compare(path, next);
            if (keepsBoth && change == ThreeWay.INCOMING) change = ThreeWay.CONFLICTING;
            boolean beatsDeletion =
                    change == ThreeWay.CONFLICTING && !next.files().containsKey(path);
            if (change == ThreeWay.EQUAL || change == ThreeWay.LOCAL || beatsDeletion) continue;
            if (path.equals(openPath) && !keepsBoth) {
                if (next.files().keySet().stream().noneMatch(other -> areInEachOthersWay(other, path))) {
                    deferred = path;
                    continue;
                }
                openPath = ""; // the update waits until the user has closed it
            }
            if (change == ThreeWay.CONFLICTING) setAside(path, mark);
            disk.remove(path);
            if (next.files().containsKey(path)) written.put(path, next.files().get(path));
        }
        for (String path : List.copyOf(disk.keySet())) {
            if (written.keySet().stream().noneMatch(other -> areInEachOthersWay(other, path))) continue;
            team.count("file against folder");
            setAside(path, mark);
        }
        disk.putAll(written);
        if (!disk.containsKey(openPath)) openPath = "";
        if (!deferred.isEmpty()) team.count("deferral");
        setBase(next, deferred);
    }

    private void setAside(String path, String mark) {
        String mine = disk.remove(path);
        if (mine != null) disk.put(path.replace('/', '-') + mark + name + " " + team.newText() + ")", mine);
    }

    private ThreeWay compare(String path, Version next) {
        Function<Map<String, String>, TreeEntry> entry =
                files -> files.containsKey(path) ? new TreeEntry.Link(path, files.get(path)) : null;
        try {
            return ThreeWay.of(
                    new EntryPair(entry.apply(base), entry.apply(next.files())),
                    other -> Objects.equals(other, entry.apply(disk)));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private WatchMachine.Outcome push() {
        if (!isWriter()) return WatchMachine.Outcome.UNCHANGED;
        boolean skips = team.tag.number() == skipped;
        if (!skips && (!ancestry().endsWith(team.tag.known()) || (parts.size() > 1 && !isDeferring())))
            return WatchMachine.Outcome.BEHIND;
        Map<String, String> files = published();
        if (!skips && files.equals(team.tag.files())) return WatchMachine.Outcome.UNCHANGED;
        if (skips) team.count("skip");
        String deferred = isDeferring() ? openPath : "";
        Lineage own = deferred.isEmpty()
                ? ancestry().lineage()
                : parts.getLast().known().lineage();
        team.publish(files, own.union(state.carried()));
        state = state.afterPush(/* isNewVersion= */ true, Deletions.NONE);
        served = team.tag;
        setBase(served, deferred);
        return WatchMachine.Outcome.PUSHED;
    }

    /** The deferred path, unless it is empty, keeps its former entry. */
    private void setBase(Version version, String deferred) {
        String former = base.get(deferred);
        base.clear();
        base.putAll(version.files());
        base.compute(deferred, (_, _) -> former);
        parts = base.equals(version.files()) ? List.of(version) : List.of(parts.getFirst(), version);
        known.remove(version.known());
        known.addFirst(version.known());
        List<KnownVersion> recent = known.stream().limit(KEPT_VERSIONS).toList();
        known.removeIf(had -> !recent.contains(had) && had.number() != state.ancestor());
    }
}
