package dev.fileswarm.agent.folder.working;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.LeftOut;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.content.tree.staging.BaseMerge;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of one folder's relation to one artifact. Its <em>base</em> lists the files as the last push or download has left them, so any
 * difference on disk is an edit of the user's. Thread-safe.
 *
 * <p>A change first writes a new subfolder, and then replaces the record durably, so a crash leaves the old state or the new one. An update
 * is recorded before it touches the user's files. If it is cut short, {@link #recover} adds the files that it has placed to the base.
 *
 * <p>While the folder is synced, its {@link SyncedBase} owns the version and the base. The record then gets the base only when a caller needs
 * all of it, through {@link #refresh}.
 *
 * <pre>
 * record.json   the {@link State}, whose replacement commits a change
 * NUMBER/       the index and identities of the base, of a former base, or of an update that has begun; hard links where possible
 * </pre>
 */
final class WorkingCopy {
    private static final Logger log = LoggerFactory.getLogger(WorkingCopy.class);
    private static final int FORMAT = 1;
    private static final String RECORD = "record.json";

    /**
     * The stored record.
     *
     * @param base the subfolder that describes the history's parts
     * @param begun null unless an update is replacing files, or was cut short
     * @param sequence orders the records of a home by their last use; about the time in milliseconds since 1970
     * @param leftOut by the last push
     * @param updates the latest ones, newest first
     * @param conflicts the copies that updates have set aside, and that existed at the last one
     */
    record State(
            int format,
            Place place,
            ArtifactId artifact,
            FolderHistory history,
            String base,
            @Nullable Begun begun,
            long sequence,
            LeftOut leftOut,
            List<PastUpdate> updates,
            List<String> conflicts) {
        State {
            Objects.requireNonNull(place);
            Objects.requireNonNull(history);
            leftOut = Objects.requireNonNullElse(leftOut, LeftOut.NONE); // an old record lacks these three
            updates = Objects.requireNonNullElse(updates, List.of());
            conflicts = Objects.requireNonNullElse(conflicts, List.of());
        }

        State with(FolderHistory newHistory, String newBase, @Nullable Begun newBegun) {
            return new State(
                    format, place, artifact, newHistory, newBase, newBegun, sequence, leftOut, updates, conflicts);
        }

        State at(Place newPlace, long newSequence) {
            return new State(
                    format, newPlace, artifact, history, base, begun, newSequence, leftOut, updates, conflicts);
        }

        State remembering(LeftOut newLeftOut, List<PastUpdate> newUpdates) {
            return new State(
                    format, place, artifact, history, base, begun, sequence, newLeftOut, newUpdates, conflicts);
        }

        State withConflicts(List<String> paths) {
            return new State(format, place, artifact, history, base, begun, sequence, leftOut, updates, paths);
        }
    }

    /** An update, and the subfolder that has its index. */
    record Begun(Part part, String files) {}

    /** Fills a new subfolder. */
    private interface Merge {
        boolean write(BaseFiles base, BaseFiles part, TreeMetadata into) throws IOException, InterruptedException;
    }

    private record Synced(SyncedBase base, LongSupplier sequences) {}

    private final Path folder;
    private volatile State state;
    private volatile @Nullable Synced synced;

    @GuardedBy("this")
    private boolean isUpdating;

    /** The {@link SyncedBase#revision} that the record has. */
    @GuardedBy("this")
    private long syncedRevision;

    private WorkingCopy(Path folder, State state) {
        this.folder = folder;
        this.state = state;
    }

    /** Nothing is recorded until the first {@link #apply}. */
    static WorkingCopy create(Path parent, Place place, ArtifactId artifact, FolderHistory history) throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(parent), "");
        DurableFiles.syncFolder(parent);
        return new WorkingCopy(
                folder, new State(FORMAT, place, artifact, history, "", null, 0, LeftOut.NONE, List.of(), List.of()));
    }

    static boolean isLeftover(Path folder) {
        return Files.notExists(folder.resolve(RECORD));
    }

    /** Empty if the record is damaged, or is of a later release. */
    static Optional<WorkingCopy> load(Path folder) {
        try {
            State state = StoredJson.read(folder.resolve(RECORD), State.class);
            if (state.format() != FORMAT) throw new IOException("it has format " + state.format());
            return Optional.of(new WorkingCopy(folder, state));
        } catch (IOException e) {
            log.warn("the working copy in {} is ignored: {}", folder, e.toString());
            return Optional.empty();
        }
    }

    State state() {
        return state;
    }

    /** In a synced folder, it may be ahead of the recorded base. */
    FolderHistory history() {
        FolderHistory stored = state.history();
        return syncedBase().flatMap(SyncedBase::last).map(stored::after).orElse(stored);
    }

    Optional<SyncedBase> syncedBase() {
        return Optional.ofNullable(synced).map(Synced::base);
    }

    synchronized void follow(SyncedBase base, LongSupplier sequences) {
        if (syncedBase().equals(Optional.of(base))) return;
        synced = new Synced(base, sequences);
        syncedRevision = -1;
    }

    /** Leaves the record with the last state of its sync. */
    synchronized void stopFollowing() {
        refresh();
        synced = null;
    }

    /** Records the base of a synced folder, if that has changed. Looks only at the home. After a failure, the former record stays. */
    synchronized void refresh() {
        Synced source = synced;
        if (source == null || isUpdating) return;
        long revision = source.base.revision();
        if (revision == syncedRevision) return;
        try (Scratch scratch = Scratch.in(Objects.requireNonNull(folder.getParent()))) {
            FolderEvent event = source.base.write(scratch.files()).orElse(null);
            if (event != null)
                apply(state.at(state.place(), source.sequences.getAsLong()), event, synced(scratch.files()));
            syncedRevision = revision;
        } catch (IOException e) {
            log.warn("the record of {} is not up to date: {}", path(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Path path() {
        return Path.of(state.place().path());
    }

    boolean belongsTo(ArtifactId artifact) {
        return state.artifact().equals(artifact);
    }

    TreeMetadata baseFiles() {
        return metadata(state.base());
    }

    FolderStatus status() {
        FolderHistory history = history();
        List<FolderStatus.Part> parts = history.parts().stream()
                .map(part -> new FolderStatus.Part(
                        part.version().number(), part.version().tree(), part.path(), part.include(), part.exclude()))
                .toList();
        return new FolderStatus(
                path().toString(),
                state.artifact(),
                history.tag(),
                parts,
                history.hasPrivateFiles(),
                history.lastPush());
    }

    /** Opens the base as it is recorded. */
    synchronized BaseFiles openBase() throws IOException {
        return openBase(state.history().parts(), state.base());
    }

    private BaseFiles openBase(List<Part> parts, String name) throws IOException {
        return BaseFiles.open(
                metadata(name), parts.size() == 1 ? parts.getFirst().filter() : PathFilter.ALL);
    }

    /** Records a push or a download. Its index and identities must be on disk durably. */
    synchronized void apply(FolderEvent event, TreeMetadata files, long sequence)
            throws IOException, InterruptedException {
        apply(state.at(Place.of(path()), sequence), event, files);
    }

    private void apply(State current, FolderEvent event, TreeMetadata files) throws IOException, InterruptedException {
        FolderHistory next = state.history().after(event);
        State based = withBase(current, next, files);
        BaseChange change = changeTo(based, event);
        change.writeOwn(metadata(based.base()));
        List<PastUpdate> updates = new ArrayList<>(state.updates());
        if (!change.sample().isEmpty())
            updates.addFirst(new PastUpdate(state.history().parts(), state.base(), change.sample()));
        commit(based.remembering(
                event instanceof FolderEvent.Pushed ? LeftOut.read(files).after(state.leftOut()) : state.leftOut(),
                updates.stream().limit(PastUpdate.MAX_KEPT).toList()));
    }

    private State withBase(State current, FolderHistory next, TreeMetadata files)
            throws IOException, InterruptedException {
        return next.parts().size() == 1
                ? current.with(next, link(files), null)
                : merge(current, next, files, BaseMerge::afterDownload);
    }

    private BaseChange changeTo(State next, FolderEvent event) {
        if (state.base().isEmpty()) return BaseChange.ofAll(event);
        boolean isPush = event instanceof FolderEvent.Pushed;
        try {
            BitSet own = BaseChange.readOwn(baseFiles());
            if (isPush
                    && own.cardinality()
                            == state.history().parts().getLast().version().files()) return BaseChange.ofAll(event);
            try (BaseFiles before = openBase();
                    BaseFiles after = openBase(next.history().parts(), next.base())) {
                return BaseChange.between(before, own, after, isPush);
            }
        } catch (IOException e) {
            log.warn("the former base of {} is damaged: {}", path(), e.toString());
            return new BaseChange(new BitSet(), List.of());
        }
    }

    /** Records a download that found the base as it is, but may have another number or tag. */
    synchronized void relabel(FolderEvent event) throws IOException {
        State next = state.at(Place.of(path()), state.sequence())
                .with(state.history().after(event), state.base(), state.begun());
        if (!next.equals(state)) commit(next);
    }

    /** The conflict copies that are still in the folder. */
    List<String> conflicts() {
        return state.conflicts().stream()
                .filter(copy -> Files.exists(locate(copy), LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** The copies of a single file lie beside it. */
    private Path locate(String copy) {
        return PathNames.current().locate(Files.isRegularFile(path()) ? path().resolveSibling("") : path(), copy);
    }

    synchronized void addConflicts(List<String> copies) throws IOException {
        commit(state.withConflicts(Stream.concat(copies.stream(), conflicts().stream())
                .distinct()
                .limit(PathList.MAX_PATHS)
                .toList()));
    }

    synchronized void moveTo(Place place, long sequence) throws IOException {
        commit(state.at(place, sequence));
    }

    synchronized void beginUpdate(Part part, Path index) throws IOException {
        TreeMetadata files = newMetadata();
        Placement.linkOrCopy(index, files.index());
        files.writeRootPath(part.path());
        Files.createFile(files.identities());
        commit(state.with(state.history(), state.base(), new Begun(part, seal(files))));
        isUpdating = true;
    }

    synchronized void endUpdate() {
        isUpdating = false;
    }

    /** Whether a path has the type of this copy, and a folder one of its entries. */
    boolean resembles(Path other) {
        refresh();
        try (BaseFiles base = openBase()) {
            TreeIndex index = base.index();
            return index.isSingleFile()
                    ? Files.isRegularFile(other)
                    : index.children("")
                            .anyMatch(entry -> Files.exists(PathNames.current().locate(other, entry.path())));
        } catch (IOException e) {
            return false;
        }
    }

    /** Corrects the base after an interrupted update or a restore from a backup, so that neither passes for the user's edits. */
    synchronized void recover() throws IOException, InterruptedException {
        if (isUpdating) return;
        refresh();
        if (state.begun() != null) addPlacedFiles(state.begun());
        else if (!state.updates().isEmpty()) dropLostUpdates();
    }

    /** A folder that has lost its last updates is like one in which they were interrupted. */
    private void dropLostUpdates() throws IOException, InterruptedException {
        List<PastUpdate> updates = state.updates();
        try (BaseFiles current = openBase()) {
            int lost = new RestoreCheck(state.place(), state.sequence(), current, path()).countLostUpdates(updates);
            if (lost == 0) return;
            PastUpdate oldest = updates.get(lost - 1);
            boolean mayBeOlder = lost == PastUpdate.MAX_KEPT && !current.index().isSingleFile();
            TreeMetadata merged = newMetadata();
            try (BaseFiles former = mayBeOlder
                    ? BaseFiles.open(baseFiles(), PathFilter.of(List.of(), List.of("*")))
                    : openBase(oldest.parts(), oldest.base())) {
                BaseMerge.afterInterruption(former, current, path(), merged);
            }
            List<Part> parts = Stream.concat(oldest.parts().stream(), state.history().parts().stream())
                    .toList();
            commit(state.with(state.history().withParts(parts), seal(synced(merged)), null)
                    .remembering(state.leftOut(), List.copyOf(updates.subList(lost, updates.size()))));
        }
    }

    private void addPlacedFiles(Begun begun) throws IOException, InterruptedException {
        FolderHistory mixed = state.history()
                .withParts(Stream.concat(state.history().parts().stream(), Stream.of(begun.part()))
                        .toList());
        commit(merge(
                state,
                mixed,
                metadata(begun.files()),
                (base, part, into) -> BaseMerge.afterInterruption(base, part, path(), into)));
    }

    /** Adds the last part of a history to the base. */
    private State merge(State current, FolderHistory next, TreeMetadata files, Merge merge)
            throws IOException, InterruptedException {
        Part last = next.parts().getLast();
        TreeMetadata merged = newMetadata();
        try (BaseFiles base = openBase();
                BaseFiles part = BaseFiles.open(files, last.filter())) {
            boolean isWhole = merge.write(base, part, merged);
            return current.with(
                    isWhole ? next.withParts(List.of(Part.whole(last.version()))) : next, seal(synced(merged)), null);
        }
    }

    private String link(TreeMetadata files) throws IOException {
        TreeMetadata own = newMetadata();
        Placement.linkOrCopy(files.index(), own.index());
        Placement.linkOrCopy(files.identities(), own.identities());
        own.writeRootPath(files.readRootPath());
        own.writeMapped(files.readMapped());
        return seal(own);
    }

    private TreeMetadata newMetadata() throws IOException {
        return new TreeMetadata(Files.createTempDirectory(folder, ""));
    }

    private TreeMetadata metadata(String name) {
        return new TreeMetadata(folder.resolve(name));
    }

    static TreeMetadata synced(TreeMetadata files) throws IOException {
        SteadyFile.sync(files.index());
        SteadyFile.sync(files.identities());
        return files;
    }

    /** Makes a subfolder's entries durable, and returns its name. */
    private static String seal(TreeMetadata files) throws IOException {
        DurableFiles.syncFolder(files.folder());
        return files.folder().getFileName().toString();
    }

    private void commit(State next) throws IOException {
        DurableFiles.write(folder.resolve(RECORD), StoredJson.line(next));
        state = next;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                boolean isUsed = child.endsWith(RECORD)
                        || child.endsWith(next.base())
                        || next.updates().stream().anyMatch(update -> child.endsWith(update.base()))
                        || (next.begun() != null && child.endsWith(next.begun().files()));
                if (!isUsed) Folders.deleteRecursively(child);
            }
        } catch (IOException e) {
            log.debug("a former base stays in {} until the next change: {}", folder, e.toString());
        }
    }

    synchronized void delete() throws IOException {
        Files.deleteIfExists(folder.resolve(RECORD));
        Folders.deleteRecursively(folder);
    }
}
