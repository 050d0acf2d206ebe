package dev.fileswarm.agent.sync.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects the operating system's events, and knows how long each file has been changing. Takes the time in nanoseconds. Thread-safe. */
@NullMarked
public final class RecentChanges {
    /** Beyond this, a walk is cheaper. */
    static final int MAX_PATHS = 100_000;

    /** A few rounds' worth. */
    private static final int MAX_PLACED_PATHS = 20_000;

    /** The path of an event that stands for any change. */
    public static final String ALL = "";

    private record Series(long firstNanos, long lastNanos) {}

    private record Placed(FileIdentity identity, int mode) {}

    private final SyncTiming timing;

    /** The new files of the sync itself whose events have not come yet, the oldest first. */
    @GuardedBy("this")
    private final SequencedMap<String, Placed> placed = new LinkedHashMap<>();

    @GuardedBy("this")
    private final SequencedSet<String> untaken = new LinkedHashSet<>();

    /** The one that has changed last comes last. */
    @GuardedBy("this")
    private final SequencedMap<String, Series> series = new LinkedHashMap<>();

    /** The same for the first events of the paths at and below each folder. */
    @GuardedBy("this")
    private final SequencedMap<String, Series> fillings = new LinkedHashMap<>();

    /** The times until which the vanished paths wait, in the order of their events. */
    @GuardedBy("this")
    private final SequencedMap<String, Long> vanished = new LinkedHashMap<>();

    /** The folders among those, by their inodes. */
    @GuardedBy("this")
    private final Map<Long, String> vanishedFolders = new HashMap<>();

    @GuardedBy("this")
    private long firstNanos;

    @GuardedBy("this")
    private long calmNanos;

    public RecentChanges(SyncTiming timing) {
        this.timing = timing;
    }

    /** Notes a file that the sync is about to put at a free path. */
    synchronized void expectOwn(String path, FileIdentity identity, int mode) {
        if (placed.size() == MAX_PLACED_PATHS) placed.pollFirstEntry();
        placed.put(path, new Placed(identity.withoutChangeTime(), mode));
    }

    /**
     * Whether an event only tells of a file that the sync has placed, and so needs no look. That holds for one event at most.
     *
     * @param found what the path has now; null if nothing
     */
    public synchronized boolean isOwn(String path, @Nullable FileStatus found) {
        Placed expected = placed.remove(path);
        return expected != null
                && found != null
                && expected.equals(new Placed(found.identity().withoutChangeTime(), found.mode() & Modes.ALL));
    }

    /** Notes a path that exists. If it has just vanished, an editor has saved it, and the sync need not wait any longer. */
    public synchronized void add(String path, long now) {
        if (untaken.isEmpty()) {
            firstNanos = now;
            calmNanos = now + timing.briefNanos();
        }
        vanished.remove(path);
        // An ignore file that is being saved may be missing, or empty, for a moment.
        if (TreePaths.name(path).equals(ScanOptions.IGNORE_FILE)) calmNanos = now + timing.vanishedNanos();
        untaken.add(untaken.size() < MAX_PATHS ? path : ALL);

        Series former = series.get(path);
        boolean continues = former != null
                && now - former.lastNanos < Math.max(timing.quiet().toNanos(), restOf(former));
        series.putLast(path, new Series(continues ? Objects.requireNonNull(former).firstNanos : now, now));
        while (series.size() > MAX_PATHS || now - series.firstEntry().getValue().lastNanos > timing.settleNanos())
            series.pollFirstEntry();
        if (!continues) noteArrival(path, now);
    }

    @GuardedBy("this")
    private void noteArrival(String path, long now) {
        while (!fillings.isEmpty()
                && (fillings.size() > MAX_PATHS
                        || hasEnded(fillings.firstEntry().getValue(), now))) fillings.pollFirstEntry();
        for (String above = path; !above.isEmpty(); above = TreePaths.parent(above)) {
            Series former = fillings.get(above);
            fillings.putLast(above, new Series(former == null ? now : former.firstNanos, now));
        }
    }

    private boolean hasEnded(Series filling, long now) {
        return now - filling.lastNanos >= timing.quiet().toNanos();
    }

    /**
     * Whether paths keep arriving in a folder, or beside it in a folder other than the root. A program that adds files for more than a
     * minute, such as a job, no longer counts.
     */
    public synchronized boolean isFilling(String folder, long now) {
        for (String path : List.of(folder, TreePaths.parent(folder))) {
            Series filling = fillings.get(path);
            if (filling != null && !hasEnded(filling, now) && now - filling.firstNanos < timing.minuteNanos())
                return true;
        }
        return false;
    }

    /** Notes that a synced path is gone. More events are likely to belong to this one.  */
    public synchronized void addVanished(String path, long now) {
        add(path, now);
        if (vanished.size() == MAX_PATHS) vanished.pollFirstEntry();
        vanished.put(path, now + timing.vanishedNanos());
    }

    /** The same for a folder, which {@link #addFolder} may find again by its inode. */
    public synchronized void addVanishedFolder(String path, long inode, long now) {
        addVanished(path, now);
        if (inode != 0) vanishedFolders.put(inode, path);
    }

    /** Notes a folder that exists. If it has just vanished under another name, both ends of the move are known, and need not rest. */
    public synchronized void addFolder(String path, long inode, long now) {
        add(path, now);
        String former = vanishedFolders.remove(inode);
        if (former != null) vanished.remove(former);
    }

    /** Whether a path has vanished that {@link #take} has yet to return. */
    public synchronized boolean hasVanished() {
        return !vanished.isEmpty();
    }

    public synchronized boolean isEmpty() {
        return untaken.isEmpty();
    }

    /** How long it takes until {@link #take} has something. */
    public synchronized long nanosToNext(long now) {
        if (untaken.isEmpty()) return Long.MAX_VALUE;
        long restNanos = Math.max(
                calmNanos - now, vanished.isEmpty() ? 0 : vanished.lastEntry().getValue() - now);
        return Math.min(restNanos, firstNanos + timing.settleNanos() - now);
    }

    public synchronized List<String> take(long now) {
        if (nanosToNext(now) > 0) return List.of();
        List<String> paths = List.copyOf(untaken);
        untaken.clear();
        vanished.clear();
        vanishedFolders.clear();
        return paths;
    }

    /** The paths that {@link #take} has yet to return. It has none while an ignore file is being saved, since the rules may be wrong. */
    synchronized List<String> peek() {
        return untaken.stream().anyMatch(path -> ScanOptions.isIgnoreFile(TreePaths.name(path)))
                ? List.of()
                : untaken.stream().filter(path -> !path.equals(ALL)).toList();
    }

    /** How much longer a file must rest. The longer it has been changing, the longer that is. Empty if it has had no event lately. */
    synchronized OptionalLong restLeft(String path, long now) {
        Series known = series.get(path);
        return known == null ? OptionalLong.empty() : OptionalLong.of(known.lastNanos + restOf(known) - now);
    }

    private long restOf(Series known) {
        return Math.clamp(2 * (known.lastNanos - known.firstNanos), timing.briefNanos(), timing.settleNanos());
    }
}
