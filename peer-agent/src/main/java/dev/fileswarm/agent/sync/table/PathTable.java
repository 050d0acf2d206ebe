package dev.fileswarm.agent.sync.table;

import dev.fileswarm.agent.content.tree.ConflictNames;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.chain.Annex;
import dev.fileswarm.agent.content.tree.displaced.Expectation;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.chain.TreeState;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a synced folder, and the indexes that let each step look only at the paths that it concerns.
 *
 * <p>A row is <em>due</em> if the planner has to look at it. Changing a row makes it due, and also the rows around it that depend on it. One
 * thread changes the table. Others may read its rows, if the storage allows that.
 */
@NullMarked
public final class PathTable implements TreeState {
    /** A tracker that is restored to an earlier version than these leaves no common ancestor. */
    private static final int MAX_KNOWN_VERSIONS = 10_000;

    /** Larger files take too long to hash for a start to wait for them. */
    private static final long MAX_AWAITED_BYTES = 64 << 20;

    private static final int MAX_UNCOMMITTED_ROWS = 20_000;

    private static final HexFormat HEX = HexFormat.of();

    /** Sorts after every path and every key of the same index. */
    private static final String LAST = Character.toString(Character.MAX_CODE_POINT);

    /** A set of keys. A key has the index's letter, which is stored, then the group in which a lookup finds it, and then a row's path. */
    public enum Index {
        DUE('d'),
        HELD('h'),
        /** See {@link PathRow#isDisplaced}. */
        DISPLACED('p'),
        /** The conflict copies on the disk. */
        CONFLICTS('c'),
        /** The small synced files that have changed, and are not hashed yet. */
        UNREAD('u'),
        /** The hashed files, by content. */
        HOLDING('o'),
        /** The rows whose disk is to get a file, by content. */
        WANTING('w'),
        /** The rows whose disk has had the head's file and has lost it, by that content. */
        OVERWRITTEN('x'),
        /** The possible targets of moves, by the identity of what the disk has. */
        ARRIVALS('a'),
        /** The possible sources of moves, by the identity of the base. */
        VACATED('v'),
        /** The parked rows, by reason. */
        WAITING('r'),
        /** The rows whose names have capitals or accents, by their folded paths. */
        NAMESAKES('n'),
        /** The paths from which a folder has moved, while an exclusion has stayed with the name. */
        LEFT_BEHIND('l'),
        /** The versions that the heads have followed. These keys have no path. */
        VERSIONS('k');

        private static final List<Index> ALL = List.of(values());

        private final String prefix;

        Index(char letter) {
            this.prefix = String.valueOf(letter);
        }

        private String prefixOf(ContentId content) {
            return prefix
                    + HEX.toHexDigits(ByteBuffer.wrap(content.root().toBytes()).getLong());
        }

        private String prefixOf(FileIdentity identity) {
            return prefix + HEX.toHexDigits(Expectation.stampOf(identity));
        }
    }

    private final Storage storage;
    private volatile TableState state;
    private PathFilter filter;
    private int uncommittedRows;
    private boolean hasNewBases;
    private BooleanSupplier beforeBases = () -> false;

    public PathTable(Storage storage) {
        this.storage = storage;
        this.state = storage.state();
        this.filter = state.selection().filter();
    }

    public TableState state() {
        return state;
    }

    public void update(UnaryOperator<TableState> change) {
        PathSelection former = state.selection();
        state = change.apply(state);
        if (state.selection().equals(former)) return;
        filter = state.selection().filter();
        pathsAfter(Index.LEFT_BEHIND.prefix).forEach(path -> storage.removeKey(Index.LEFT_BEHIND.prefix + path));
    }

    /** Makes the selection follow a move. An exclusion that one folder has left behind does not catch the next one that moves there. */
    public void selectAfterMove(String from, String to, boolean isFolder) {
        PathSelection next = state.selection();
        if (!next.hasPatterns()) return;
        if (isFolder && (Index.LEFT_BEHIND.prefix + to).equals(storage.ceilingKey(Index.LEFT_BEHIND.prefix + to))) {
            storage.removeKey(Index.LEFT_BEHIND.prefix + to);
            next = next.makingWay(from, to);
        }
        next = next.following(from, to);
        if (isFolder && ConflictNames.isSpare(TreePaths.name(from))) next = next.forgetting(from);
        else if (isFolder && next.hasExclusionAt(from)) storage.addKey(Index.LEFT_BEHIND.prefix + from);
        state = state.selecting(next, state.isNarrowing());
        filter = next.filter();
    }

    /** Whether this machine takes a path. It takes every ignore file, since it would otherwise publish what that leaves out. */
    public boolean selects(PathRow row) {
        String name = TreePaths.name(row.path());
        return filter.selects(row.path(), row.head().isFolder())
                || name.equals(ScanOptions.IGNORE_FILE)
                || (name.equals(ScanOptions.GITIGNORE) && keepsFolder(TreePaths.parent(row.path())));
    }

    /** Most projects have a {@code .gitignore}, so a part takes only those of the folders that it has. */
    private boolean keepsFolder(String folder) {
        return folder.isEmpty()
                || (get(folder).disk().isOpenFolder()
                        && (!state.isNarrowing()
                                || below(folder)
                                        .anyMatch(row -> filter.selects(
                                                row.path(), row.head().isFolder()))));
    }

    /** Sets what runs before each commit in which a base has another entry. It may change the state, and returns whether it has. */
    public void beforeCommitOfBases(BooleanSupplier action) {
        beforeBases = action;
    }

    public void commit(boolean isDurable) {
        boolean hasActed = hasNewBases && beforeBases.getAsBoolean();
        storage.commit(state, isDurable || hasActed);
        hasNewBases = false;
        uncommittedRows = 0;
    }

    /** Bounds the memory that uncommitted rows take. Call it only where a crash would leave a table that makes sense. */
    public void commitIfLarge() {
        if (uncommittedRows >= MAX_UNCOMMITTED_ROWS) commit(/* isDurable= */ false);
    }

    /** Returns an empty row for an unknown path. */
    public PathRow get(String path) {
        PathRow row = storage.find(path);
        return row == null ? PathRow.empty(path) : row;
    }

    public void put(PathRow changed) {
        PathRow former = get(changed.path());
        PathRow row = changed.waitingFor(changed.isSettled() ? null : former.waiting());
        if (row.equals(former)) return;
        replace(former, row);
        if (row.isSettled()) storage.removeKey(Index.DUE.prefix + row.path());
        else makeDue(row.path());
        for (PathRow above : above(row.path())) {
            if (above.waiting() != null) makeDue(above.path());
        }
        pathsAfter(prefixOf(Obstacle.OfPlan.DEPENDS) + row.path() + "/")
                .forEach(rest -> makeDue(row.path() + "/" + rest));
    }

    public void makeDue(String path) {
        storage.addKey(Index.DUE.prefix + path);
    }

    /** Ends the planning of a row, until it changes or is made due. */
    public void park(String path, @Nullable Obstacle wait) {
        PathRow row = get(path);
        PathRow parked = row.waitingFor(row.isSettled() ? null : wait);
        if (!parked.equals(row)) replace(row, parked);
        storage.removeKey(Index.DUE.prefix + path);
    }

    private void replace(PathRow former, PathRow row) {
        uncommittedRows++;
        hasNewBases |= !former.base().revision().has(row.base().entry());
        for (Index index : Index.ALL) {
            String formerPrefix = prefixIn(index, former);
            String prefix = prefixIn(index, row);
            if (Objects.equals(formerPrefix, prefix)) continue;
            if (formerPrefix != null) storage.removeKey(formerPrefix + row.path());
            if (prefix != null) storage.addKey(prefix + row.path());
        }
        if (isEmpty(row)) storage.remove(row.path());
        else storage.put(row);
        if (ScanOptions.isIgnoreFile(TreePaths.name(row.path()))) wakeAround(former, row);
        if (!row.disk().isOpenFolder() || former.disk().isOpenFolder()) return;
        String gitignore = row.path() + "/" + ScanOptions.GITIGNORE;
        if (get(gitignore).waiting() != null) makeDue(gitignore);
    }

    /** The paths in the folder of an ignore file may wait for its next state, and its lines may name those that wait for anything else. */
    private void wakeAround(PathRow former, PathRow file) {
        String folder = TreePaths.parent(file.path());
        String inside = folder.isEmpty() ? "" : folder + "/";
        boolean hasChanged = !file.disk().equals(former.disk());
        for (Obstacle.Reason reason : hasChanged ? Obstacle.REASONS : List.of(Obstacle.OfPlan.DEPENDS)) {
            pathsAfter(prefixOf(reason) + inside)
                    .filter(rest -> hasChanged || !ScanOptions.isIgnoreFile(rest))
                    .forEach(rest -> makeDue(inside + rest));
        }
    }

    private static boolean isEmpty(PathRow row) {
        return !row.isTracked() && !row.disk().exists() && row.equals(PathRow.empty(row.path()));
    }

    /** What comes before the path in a row's key. Null if the row has no key there, or if its state does not decide that. */
    private static @Nullable String prefixIn(Index index, PathRow row) {
        Local disk = row.disk();
        PathEntry.File wanted = index == Index.WANTING ? row.wanted() : null;
        return switch (index) {
            case DUE, LEFT_BEHIND, VERSIONS -> null;
            case HELD -> row.hold() == PathRow.Hold.HELD ? index.prefix : null;
            case DISPLACED -> row.isDisplaced() ? index.prefix : null;
            case CONFLICTS ->
                disk.exists() && ConflictNames.isOfEitherKind(TreePaths.name(row.path())) ? index.prefix : null;
            case UNREAD -> isAwaited(row) ? index.prefix : null;
            case HOLDING -> disk.entry() instanceof PathEntry.File file ? index.prefixOf(file.content()) : null;
            case WANTING -> wanted == null ? null : index.prefixOf(wanted.content());
            case OVERWRITTEN ->
                row.head().entry() instanceof PathEntry.File file
                                && row.base().revision().has(file)
                                && !disk.has(file)
                        ? index.prefixOf(file.content())
                        : null;
            case ARRIVALS -> isArrival(row) ? index.prefixOf(disk.identity()) : null;
            case VACATED -> row.isVacated() ? index.prefixOf(row.base().identity()) : null;
            case WAITING ->
                row.waiting() == null ? null : prefixOf(row.waiting().reason());
            case NAMESAKES ->
                isEmpty(row) || TreePaths.folded(row.path()).equals(row.path()) ? null : prefixOfNamesakes(row.path());
        };
    }

    private static boolean isAwaited(PathRow row) {
        return row.isTracked()
                && row.disk().isBlockedBy(Obstacle.OfDisk.UNREAD)
                && row.disk().identity().sizeBytes() <= MAX_AWAITED_BYTES;
    }

    private static String prefixOfNamesakes(String path) {
        return Index.NAMESAKES.prefix + HEX.toHexDigits(TreePaths.folded(path).hashCode());
    }

    private static String prefixOf(Obstacle.Reason reason) {
        return Index.WAITING.prefix + reason.name() + ":";
    }

    /** Whether a path may be the target of a move that this machine's user has made. */
    private static boolean isArrival(PathRow row) {
        if (row.base().exists()) return row.isDisplaced() && row.disk().isOpenFolder();
        return row.disk().entry() != null || row.disk().isBlockedBy(Obstacle.OfDisk.UNREAD);
    }

    /** Only for an index without groups. */
    public Stream<PathRow> list(Index index) {
        return rowsAfter(index.prefix);
    }

    public Stream<PathRow> waitingFor(Obstacle.Reason reason) {
        return rowsAfter(prefixOf(reason));
    }

    public long count(Index index) {
        return storage.countKeys(index.prefix, index.prefix + LAST);
    }

    public long count(Obstacle.Reason reason) {
        return storage.countKeys(prefixOf(reason), prefixOf(reason) + LAST);
    }

    /** How many synced paths are gone from the disk, without the tag having followed. */
    public long countVacated() {
        return count(Index.VACATED);
    }

    /** The rows whose disk has a content. */
    public Stream<PathRow> holding(ContentId content) {
        return rowsAfter(Index.HOLDING.prefixOf(content))
                .filter(row -> row.disk().entry() instanceof PathEntry.File file
                        && file.content().equals(content));
    }

    /** A table of release 0.10.0 lacks the index {@code OVERWRITTEN}. No settled row belongs to that. */
    public void addMissingKeys() {
        Stream.concat(list(Index.DUE), Obstacle.REASONS.stream().flatMap(this::waitingFor))
                .forEach(row -> Optional.ofNullable(prefixIn(Index.OVERWRITTEN, row))
                        .ifPresent(prefix -> storage.addKey(prefix + row.path())));
    }

    /** Whether the head has a content at a path where the disk has had it too. */
    public boolean isPublished(ContentId content) {
        return Stream.concat(holding(content), rowsAfter(Index.OVERWRITTEN.prefixOf(content)))
                .anyMatch(row -> row.head().entry() instanceof PathEntry.File file
                        && file.content().equals(content));
    }

    /** The rows whose disk is to get a content. */
    public Stream<PathRow> wanting(ContentId content) {
        return rowsAfter(Index.WANTING.prefixOf(content)).filter(row -> {
            PathEntry.File file = row.wanted();
            return file != null && file.content().equals(content);
        });
    }

    /** The other rows whose names a disk that ignores case would take for this one's. */
    public Stream<PathRow> namesakesOf(String path) {
        String folded = TreePaths.folded(path);
        return Stream.concat(
                        Stream.ofNullable(folded.equals(path) ? null : storage.find(folded)),
                        rowsAfter(prefixOfNamesakes(path)))
                .filter(row ->
                        !row.path().equals(path) && TreePaths.folded(row.path()).equals(folded));
    }

    /** Whether the disk has had every file of the head that this machine takes. */
    public boolean hasSelected() {
        return state.head() != null && count(Index.WANTING) == 0;
    }

    /** Whether the disk has had every file of the head. */
    public boolean hasAll() {
        return hasSelected() && count(Obstacle.OfPlan.UNSELECTED) == 0;
    }

    /** How many files on the disk have been hashed. */
    public long countFiles() {
        return count(Index.HOLDING);
    }

    /** Whether the disk has an unguarded file that the patterns select. It walks all rows only if no such file has been hashed. */
    public boolean hasFileInPart() {
        Predicate<PathRow> isInPart = row -> !row.isGuarded() && filter.selects(row.path(), false);
        return pathsAfter(Index.HOLDING.prefix)
                        .map(key -> get(key.substring(2 * Long.BYTES)))
                        .anyMatch(isInPart)
                || below("").filter(PathTable::isBlockedFile).anyMatch(isInPart);
    }

    /** Whether a synced file is still there, but its content is unknown or cannot be published. */
    private static boolean isBlockedFile(PathRow row) {
        return row.base().entry() instanceof PathEntry.File
                && row.disk().obstacle() != null
                && !row.disk().isBlockedBy(Obstacle.OfDisk.IGNORED);
    }

    /** The new paths at which the file of a vacated base lies now. */
    public Stream<PathRow> arrivalsOf(PathRow source) {
        if (!source.isVacated()) return Stream.empty();
        return rowsAfter(Index.ARRIVALS.prefixOf(source.base().identity()));
    }

    /** The vacated paths from which a new path may have been moved. */
    public Stream<PathRow> sourcesOf(PathRow arrival) {
        if (!isArrival(arrival)) return Stream.empty();
        return rowsAfter(Index.VACATED.prefixOf(arrival.disk().identity()));
    }

    private Stream<PathRow> rowsAfter(String prefix) {
        return pathsAfter(prefix).map(this::get);
    }

    /** Each step looks the next key up, so the table may change meanwhile. */
    private Stream<String> pathsAfter(String prefix) {
        String first = storage.ceilingKey(prefix);
        if (first == null || !first.startsWith(prefix)) return Stream.empty();
        return Stream.iterate(first, key -> key != null && key.startsWith(prefix), key -> storage.ceilingKey(key + "/"))
                .map(key -> Objects.requireNonNull(key).substring(prefix.length()));
    }

    /** The rows in a folder at any depth, in index order. The table may change meanwhile. The root is the empty path. */
    public Stream<PathRow> below(String folder) {
        return walk(folder, "/");
    }

    /** The same for a folder's own entries. A row that is prepared for a rename may lack the rows above it. */
    public Stream<PathRow> children(String folder) {
        return walk(folder, "\0").filter(row -> TreePaths.parent(row.path()).equals(folder));
    }

    /** A path with a slash appended sorts before all paths below it, and one with a NUL after them. */
    private Stream<PathRow> walk(String folder, String suffix) {
        return Stream.iterate(
                storage.ceilingRow(folder + "/"),
                row -> row != null && TreePaths.isWithin(row.path(), folder),
                row -> storage.ceilingRow(row.path() + suffix));
    }

    /** The rows in one folder whose paths begin with a text. */
    public Stream<PathRow> startingWith(String text) {
        return Stream.iterate(
                storage.ceilingRow(text),
                row -> row != null && row.path().startsWith(text),
                row -> storage.ceilingRow(row.path() + "\0"));
    }

    /** A path's row, and those below it. */
    public List<PathRow> subtree(String path) {
        return Stream.concat(Stream.of(get(path)), below(path)).toList();
    }

    /** The rows of the folders above a path, from the top. */
    public List<PathRow> above(String path) {
        List<PathRow> rows = new ArrayList<>();
        for (int end = path.indexOf('/'); end > 0; end = path.indexOf('/', end + 1))
            rows.add(get(path.substring(0, end)));
        return rows;
    }

    /** Whether the disk and the bases may mean two different folders by a path above this one. */
    public boolean isBelowDisplaced(String path) {
        return above(path).stream().anyMatch(PathRow::isDisplaced);
    }

    /** Applies {@link PathRow#agreed}, unless the row's disk and base may belong to two different folders. */
    public PathRow agreed(PathRow row) {
        return isBelowDisplaced(row.path()) ? row : row.agreed();
    }

    /** Whether the disk has a folder without an obstacle at each path above this one. */
    public boolean isReachable(String path) {
        return above(path).stream().allMatch(row -> row.disk().isOpenFolder());
    }

    @Override
    public @Nullable PathEntry find(String path) {
        return get(path).head().entry();
    }

    @Override
    public Stream<String> pathsBelow(String folder) {
        return below(folder).filter(row -> row.head().exists()).map(PathRow::path);
    }

    /** Notes a version of the chain that the heads follow. */
    public void remember(ChainPosition.Parent version) {
        storage.addKey(keyOf(Annex.Mark.of(version)));
        if (count(Index.VERSIONS) > MAX_KNOWN_VERSIONS)
            pathsAfter(Index.VERSIONS.prefix)
                    .limit(1)
                    .forEach(oldest -> storage.removeKey(Index.VERSIONS.prefix + oldest));
    }

    public boolean knows(Annex.Mark version) {
        return keyOf(version).equals(storage.ceilingKey(keyOf(version)));
    }

    public void forgetVersionsAfter(long number) {
        String first = HEX.toHexDigits(number + 1);
        pathsAfter(Index.VERSIONS.prefix)
                .filter(version -> version.compareTo(first) >= 0)
                .forEach(version -> storage.removeKey(Index.VERSIONS.prefix + version));
    }

    private static String keyOf(Annex.Mark version) {
        return Index.VERSIONS.prefix + HEX.toHexDigits(version.number()) + HEX.toHexDigits(version.idPrefix());
    }
}
