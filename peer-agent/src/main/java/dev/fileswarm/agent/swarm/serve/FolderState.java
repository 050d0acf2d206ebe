package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What is known of a watched folder, and which of its files may still be growing. For one thread.
 *
 * <p>A file is told of when two looks, {@code quietNanos} apart, found it the same, unless it still looks unfinished.
 */
final class FolderState implements AutoCloseable {
    // Finding a file's writers reads every descriptor of the host, so the pauses grow while it stays unfinished.
    private static final int AGE_PER_PAUSE = 4;
    private static final int MAX_QUIET_PERIODS = 120;

    private final Path root;
    private final long quietNanos;
    private long scanEveryNanos;

    private final Supplier<Map<Path, FileStamp>> known;

    /** Files that need not be told of, as they were then: those that were known at the last scan, and those told since. */
    private Map<Path, FileStamp> told = new HashMap<>();

    private final Map<Path, Growing> growing = new HashMap<>();
    private long nextScanNanos;

    private final WorkBudget.Job scans;
    private final WorkBudget.Job examinations;
    private WorkBudget.Kind scanKind = WorkBudget.Kind.WALKS;

    /** The longest pause between examinations of an unfinished file. */
    private long maxPauseNanos;

    private record Growing(FileStamp stamp, long sinceNanos, long dueNanos, boolean isUnfinished) {}

    /** What to tell. */
    record News(List<Path> settled, List<Path> deleted, Map<Path, String> unfinished) {}

    /**
     * @param known is asked at each scan of everything; what is there and not among it is told of again
     * @param nowNanos when everything is due to be scanned for the first time
     */
    FolderState(
            WorkBudget work,
            Path root,
            Supplier<Map<Path, FileStamp>> known,
            long quietNanos,
            long scanEveryNanos,
            long nowNanos) {
        this.scans = work.newJob();
        this.examinations = work.newJob();
        this.root = root;
        this.known = known;
        this.quietNanos = quietNanos;
        this.maxPauseNanos = MAX_QUIET_PERIODS * quietNanos;
        this.scanEveryNanos = scanEveryNanos;
        this.nextScanNanos = nowNanos;
    }

    /** Does without events, from the next scan on. */
    void pollEvery(long intervalNanos) {
        scanKind = WorkBudget.Kind.POLLING;
        scanEveryNanos = intervalNanos;
    }

    /** How long until there is something to look at again. */
    long nanosToNext(long nowNanos) {
        long nextNanos = nextScanNanos - nowNanos;
        for (Growing file : growing.values()) {
            nextNanos = Math.min(nextNanos, file.dueNanos - nowNanos);
        }
        return Math.max(0, nextNanos);
    }

    /** Looks at these paths, at files that have been quiet for long enough, and at everything when it is time for that. */
    News look(Set<Path> touched, long nowNanos) {
        Set<Path> gone = new HashSet<>();
        boolean isScanDue = nowNanos - nextScanNanos >= 0 || touched.contains(root);
        if (isScanDue) {
            nextScanNanos = nowNanos + scanEveryNanos;
            scans.begin();
            told = new HashMap<>(known.get());
        }
        for (Path path : isScanDue ? Set.of(root) : touched) lookAt(path, nowNanos, gone);
        if (isScanDue) nextScanNanos = nowNanos + scans.end(scanKind, scanEveryNanos);
        News news = new News(new ArrayList<>(), new ArrayList<>(), new HashMap<>());
        forget(gone, news);
        settle(nowNanos, news);
        return news;
    }

    private void lookAt(Path path, long nowNanos, Set<Path> gone) {
        if (!path.startsWith(root) || FolderScan.isHidden(root, path)) return;
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isDirectory()) {
                scan(path, nowNanos, gone);
            } else if (attributes.isRegularFile()) {
                found(path, attributes, nowNanos);
            } else {
                gone.add(path);
            }
        } catch (NoSuchFileException e) {
            gone.add(path);
        } catch (IOException e) {
            gone.add(path); // may not be read any more
        }
    }

    private void scan(Path folder, long nowNanos, Set<Path> gone) throws IOException {
        Set<Path> files = new HashSet<>();
        FolderScan.walk(root, folder, visited -> {}, (file, attributes) -> {
            files.add(file);
            found(file, attributes, nowNanos);
        });
        for (Path file : told.keySet()) {
            if (file.startsWith(folder) && !files.contains(file)) gone.add(file);
        }
    }

    private void found(Path file, BasicFileAttributes attributes, long nowNanos) {
        FileStamp stamp = FileStamp.of(attributes);
        if (stamp.equals(told.get(file))) {
            growing.remove(file);
            return;
        }
        Growing former = growing.get(file);
        if (former == null || !former.stamp.equals(stamp))
            growing.put(file, new Growing(stamp, nowNanos, nowNanos + quietNanos, false));
    }

    /** Drops files that are gone, or that lay in a folder that is. */
    private void forget(Set<Path> gone, News news) {
        if (gone.isEmpty()) return;
        growing.keySet().removeIf(file -> isBelow(file, gone));
        for (Iterator<Path> files = told.keySet().iterator(); files.hasNext(); ) {
            Path file = files.next();
            if (!isBelow(file, gone)) continue;
            files.remove();
            news.deleted().add(file);
        }
    }

    private boolean isBelow(Path file, Set<Path> gone) {
        for (Path path = file; path != null && path.startsWith(root); path = path.getParent()) {
            if (gone.contains(path)) return true;
        }
        return false;
    }

    private void settle(long nowNanos, News news) {
        // The unfinished files are examined whenever any is due, so that they share one search for writers.
        if (growing.values().stream().allMatch(file -> nowNanos - file.dueNanos < 0)) return;
        examinations.begin();
        IncompleteFiles incomplete = new IncompleteFiles();
        for (Path file : List.copyOf(growing.keySet())) {
            Growing former = growing.get(file);
            if (nowNanos - former.dueNanos < 0 && !former.isUnfinished) continue;
            FileStamp stamp;
            try {
                stamp = FileStamp.of(file);
            } catch (IOException e) {
                growing.remove(file); // an event or the next scan tells that it is gone
                continue;
            }
            boolean isQuiet = stamp.equals(former.stamp);
            if (isQuiet)
                incomplete.reasonFor(file).ifPresent(reason -> news.unfinished().put(file, reason));
            if (isQuiet && !news.unfinished().containsKey(file)) {
                growing.remove(file);
                told.put(file, stamp);
                news.settled().add(file);
            } else if (isQuiet) {
                long pauseNanos = Math.clamp((nowNanos - former.sinceNanos) / AGE_PER_PAUSE, quietNanos, maxPauseNanos);
                growing.put(file, new Growing(stamp, former.sinceNanos, nowNanos + pauseNanos, true));
            } else {
                growing.put(file, new Growing(stamp, nowNanos, nowNanos + quietNanos, false));
            }
        }
        if (news.unfinished().isEmpty()) examinations.release();
        else maxPauseNanos = examinations.end(WorkBudget.Kind.WAITING, MAX_QUIET_PERIODS * quietNanos);
    }

    @Override
    public void close() {
        scans.release();
        examinations.release();
    }
}
