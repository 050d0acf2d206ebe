package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.protocol.name.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * Decides which records stay, in two steps. Does no I/O, and is not thread-safe.
 *
 * <p><b>By age.</b> All states of the last hour stay, then one for each hour, and after a day one for each day. The first that was
 * superseded in an interval stays, which is the state at its start, so the files that stay belong to the versions that stay.
 *
 * <p><b>By size.</b> Each disk is then filled up to its {@link Limit}, by {@link Rank} and the newest first. A file that does not fit is
 * <em>evicted</em>: its record stays, to say so. Older files that do fit stay too, so that one film does not evict all documents.
 */
final class Retention {
    static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
    static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final long MAX_AGE_MILLIS = 30 * DAY_MILLIS;

    /** A file's record takes about 250 bytes of heap while history is thinned, and all may take half of the heap. */
    static final int MAX_FILES = (int) Math.min(500_000, Runtime.getRuntime().maxMemory() / 480);

    /** The same for the paths in the versions' lists of changes. */
    static final int MAX_CHANGES = 200_000;

    private static final int FILE_RECORD_BYTES = 300;
    private static final int STEP_RECORD_BYTES = 700;
    private static final int UNDO_BYTES = 130;

    /**
     * What may stay on one disk.
     *
     * @param budgetBytes a recent or pinned file that does not fit stays beyond it, and is not counted
     * @param roomBytes counts those files too
     * @param recentBytes beyond this, recent files go as well
     * @param recordBytes what versions and the records of evicted files may take beyond the budget and the room
     */
    record Limit(long budgetBytes, long roomBytes, long recentBytes, long recordBytes) {
        static final Limit NONE = new Limit(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 0);
        static final Limit ZERO = new Limit(0, 0, 0, 0);
    }

    /** The claims to space, the weakest first. */
    private enum Rank {
        EXPIRED,
        ORDINARY,
        /** A discarded edit, or the last state of a deleted file. */
        LAST_TRACE,
        /** The first or the last state of a path in the past day. */
        RECENT,
        PINNED
    }

    private enum Kind {
        FILE,
        EVICTED,
        VERSION
    }

    /** One record. It has hashes in place of texts, since there may be half a million. */
    private static final class Item {
        final Kind kind;
        final int log;
        final int position;
        final long clockMillis;
        String place = KeptFile.HOME;
        KeptFile.Reason reason = KeptFile.Reason.REPLACED;
        Rank rank = Rank.EXPIRED;
        long pathKey;
        long contentKey;

        /** The blocks of a file; 0 for any other record. */
        long dataBytes;

        Item(Kind kind, int log, int position, long clockMillis) {
            this.kind = kind;
            this.log = log;
            this.position = position;
            this.clockMillis = clockMillis;
        }
    }

    /** What one disk has got so far. */
    private static final class Total {
        long bytes;
        long budgetedBytes;
        long extraBytes;
    }

    private final List<HistoryLog> logs;
    private final long nowMillis;

    /** The strongest claim first. */
    private final List<Item> items = new ArrayList<>();

    Retention(List<HistoryLog> logs, Set<Reference> pinnedVersions, Set<String> pinnedContents, long nowMillis) {
        this.logs = logs;
        this.nowMillis = nowMillis;
        for (int log = 0; log < logs.size(); log++) {
            Set<Long> beforeDeletions = addFiles(Kind.FILE, log, pinnedContents);
            beforeDeletions.addAll(addFiles(Kind.EVICTED, log, Set.of()));
            addVersions(log, pinnedVersions, beforeDeletions);
        }
        items.sort(Comparator.comparing((Item item) -> item.rank)
                .thenComparingLong(item -> item.clockMillis)
                .thenComparingInt(item -> item.position)
                .reversed());
    }

    /** What a file takes on disk, with its record. */
    static long costOf(long sizeBytes) {
        return DiskRoom.footprintOf(sizeBytes) + FILE_RECORD_BYTES;
    }

    /** What the way back from a step takes. */
    static long costOf(VersionStep step) {
        return STEP_RECORD_BYTES
                + step.indexBytes()
                + (long) UNDO_BYTES * step.undo().size();
    }

    /** Returns the numbers of the versions that have the last state of a deleted file. */
    private Set<Long> addFiles(Kind kind, int log, Set<String> pinnedContents) {
        KeptFileList files =
                kind == Kind.FILE ? logs.get(log).files() : logs.get(log).evicted();
        List<Item> added = new ArrayList<>(files.size());
        for (int position = 0; position < files.size(); position++) {
            KeptFile file = files.get(position);
            Item item = new Item(kind, log, position, file.clockMillis());
            item.reason = file.reason();
            item.pathKey = KeptFileList.keyOf((file.reason() == KeptFile.Reason.DISCARDED) + file.path());
            if (kind == Kind.FILE) {
                item.place = file.place().intern();
                item.contentKey = KeptFileList.keyOf(log + file.place() + " " + file.content());
                item.dataBytes = costOf(file.file().sizeBytes()) - FILE_RECORD_BYTES;
            }
            if (pinnedContents.contains(file.content())) item.rank = Rank.PINNED;
            added.add(item);
        }
        added.sort(Comparator.comparingLong((Item item) -> item.pathKey).thenComparingLong(item -> item.clockMillis));
        Set<Long> beforeDeletions = new HashSet<>();
        int from = 0;
        for (int to = 1; to <= added.size(); to++) {
            Item last = added.get(to - 1);
            if (to < added.size() && added.get(to).pathKey == last.pathKey) continue;
            if (last.reason == KeptFile.Reason.DELETED)
                beforeDeletions.add(files.get(last.position).version());
            rankStates(added.subList(from, to));
            from = to;
        }
        items.addAll(added);
        return beforeDeletions;
    }

    /** Takes the states of one path, or its discarded edits, oldest first. An emptied file never takes the place of a recent one. */
    private void rankStates(List<Item> states) {
        for (Item item : states) {
            if (item.reason == KeptFile.Reason.DISCARDED) raise(item, Rank.LAST_TRACE);
        }
        if (states.getLast().reason == KeptFile.Reason.DELETED) raise(states.getLast(), Rank.LAST_TRACE);
        rankByAge(states);
        List<Item> recent = states.stream()
                .filter(item -> item.dataBytes > 0 && ageOf(item) < DAY_MILLIS)
                .toList();
        if (recent.isEmpty()) return;
        raise(recent.getFirst(), Rank.RECENT);
        raise(recent.getLast(), Rank.RECENT);
    }

    private void addVersions(int log, Set<Reference> pinned, Set<Long> beforeDeletions) {
        List<VersionStep> steps = logs.get(log).steps();
        List<Item> added = new ArrayList<>();
        for (int position = 0; position < steps.size() - 1; position++) {
            VersionStep step = steps.get(position);
            if (!step.isListed()) continue;
            Item item = new Item(
                    Kind.VERSION, log, position, steps.get(position + 1).clockMillis());
            if (pinned.contains(step.version().reference())) item.rank = Rank.PINNED;
            if (beforeDeletions.contains(step.version().number())) raise(item, Rank.LAST_TRACE);
            added.add(item);
        }
        rankByAge(added);
        items.addAll(added);
    }

    private void rankByAge(List<Item> oldestFirst) {
        Set<List<Long>> intervals = new HashSet<>();
        for (Item item : oldestFirst) {
            if (item.rank != Rank.EXPIRED) continue;
            long length = ageOf(item) < DAY_MILLIS ? HOUR_MILLIS : DAY_MILLIS;
            if (ageOf(item) < HOUR_MILLIS || intervals.add(List.of(length, item.clockMillis / length)))
                raise(item, Rank.ORDINARY);
        }
    }

    private void raise(Item item, Rank rank) {
        if (ageOf(item) <= MAX_AGE_MILLIS && item.rank.compareTo(rank) < 0) item.rank = rank;
    }

    private long ageOf(Item item) {
        return nowMillis - item.clockMillis;
    }

    /** What the records take, whether or not they stay, by {@linkplain KeptFile#place place}. */
    Map<String, Long> bytesByPlace() {
        Map<String, Long> bytes = new HashMap<>();
        Set<Long> contents = new HashSet<>();
        for (Item item : items) {
            bytes.merge(item.place, costOf(item, contents), Long::sum);
            if (item.dataBytes > 0) contents.add(item.contentKey);
        }
        return bytes;
    }

    /** Equal files of one artifact are stored once in each place. */
    private long costOf(Item item, Set<Long> storedContents) {
        if (item.kind == Kind.VERSION) return costOf(stepAfter(item));
        return FILE_RECORD_BYTES + (storedContents.contains(item.contentKey) ? 0 : item.dataBytes);
    }

    private VersionStep stepAfter(Item version) {
        return logs.get(version.log).steps().get(version.position + 1);
    }

    /**
     * The files on one disk that stay beyond its budget.
     *
     * @param recentPaths the largest first
     */
    record Protected(long pinnedBytes, long recentBytes, PathList recentPaths) {}

    Protected protectedOn(long disk, ToLongFunction<String> diskOf) {
        long pinnedBytes = 0;
        Set<Long> contents = new HashSet<>();
        List<Item> recent = new ArrayList<>();
        for (Item item : items) {
            if (item.rank.compareTo(Rank.RECENT) < 0) break;
            if (item.dataBytes == 0 || diskOf.applyAsLong(item.place) != disk || !contents.add(item.contentKey))
                continue;
            if (item.rank == Rank.PINNED) pinnedBytes += item.dataBytes;
            else recent.add(item);
        }
        recent.sort(Comparator.comparingLong((Item item) -> item.dataBytes).reversed());
        PathList.Builder paths = new PathList.Builder();
        Set<Long> named = new HashSet<>();
        for (Item item : recent) {
            HistoryLog log = logs.get(item.log);
            if (named.add(item.pathKey + item.log))
                paths.add(log.artifact() + "/" + log.files().get(item.position).path());
        }
        return new Protected(
                pinnedBytes, recent.stream().mapToLong(item -> item.dataBytes).sum(), paths.build());
    }

    /**
     * What stays. The last step of each log always does.
     *
     * @param logs in their order
     */
    record Result(List<HistoryLog> logs, Map<Long, Long> bytesByDisk) {}

    Result apply(ToLongFunction<String> diskOf, LongFunction<Limit> limitOf) {
        Filling filling = new Filling(diskOf, limitOf);
        List<Choice> choices = logs.stream().map(Choice::new).toList();
        for (Item item : items) {
            if (item.rank == Rank.EXPIRED) break;
            Choice choice = choices.get(item.log);
            if (filling.admit(item)) choice.staying(item.kind).set(item.position);
            else if (item.kind == Kind.FILE
                    && filling.admit(new Item(Kind.EVICTED, item.log, item.position, item.clockMillis)))
                choice.newlyEvicted.set(item.position);
        }
        Map<Long, Long> bytesByDisk = new HashMap<>();
        filling.totals.forEach((disk, total) -> bytesByDisk.put(disk, total.bytes));
        return new Result(choices.stream().map(Choice::result).toList(), bytesByDisk);
    }

    /** The positions of the records of one log that stay. */
    private static final class Choice {
        private final HistoryLog all;
        private final Map<Kind, BitSet> staying = new EnumMap<>(Kind.class);
        private final BitSet newlyEvicted = new BitSet();

        Choice(HistoryLog all) {
            this.all = all;
        }

        BitSet staying(Kind kind) {
            return staying.computeIfAbsent(kind, _ -> new BitSet());
        }

        HistoryLog result() {
            return all.keeping(
                    step -> staying(Kind.VERSION).get(step)
                            || step == all.steps().size() - 1,
                    all.files().keeping(staying(Kind.FILE)::get),
                    all.evicted()
                            .keeping(staying(Kind.EVICTED)::get)
                            .plus(all.files().keeping(newlyEvicted::get)));
        }
    }

    /** Admits items, the strongest claim first, as long as they fit. */
    private final class Filling {
        private final ToLongFunction<String> diskOf;
        private final LongFunction<Limit> limitOf;
        private final Map<Long, Total> totals = new HashMap<>();
        private final Set<Long> contents = new HashSet<>();
        private long files;
        private long changes;

        Filling(ToLongFunction<String> diskOf, LongFunction<Limit> limitOf) {
            this.diskOf = diskOf;
            this.limitOf = limitOf;
        }

        boolean admit(Item item) {
            long disk = diskOf.applyAsLong(item.place);
            Limit limit = limitOf.apply(disk);
            Total total = totals.computeIfAbsent(disk, _ -> new Total());
            long bytes = costOf(item, contents);
            boolean isInBudget = total.budgetedBytes + bytes <= limit.budgetBytes();
            boolean fits = item.rank == Rank.RECENT
                    ? total.bytes + bytes <= limit.recentBytes()
                    : isInBudget && total.bytes + bytes <= limit.roomBytes();
            boolean isExtra = !fits && item.dataBytes == 0 && total.extraBytes + bytes <= limit.recordBytes();
            long addedChanges =
                    item.kind == Kind.VERSION ? 1 + stepAfter(item).undo().size() : 0;
            boolean isCountable = item.kind == Kind.VERSION ? changes + addedChanges <= MAX_CHANGES : files < MAX_FILES;
            if (item.rank != Rank.PINNED && !((fits || isExtra) && isCountable)) return false;

            total.bytes += bytes;
            if (isInBudget) total.budgetedBytes += bytes;
            if (isExtra) total.extraBytes += bytes;
            if (item.dataBytes > 0) contents.add(item.contentKey);
            if (item.kind != Kind.VERSION) files++;
            changes += addedChanges;
            return true;
        }
    }
}
