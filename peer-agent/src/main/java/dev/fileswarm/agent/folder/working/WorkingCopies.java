package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ScanException;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The working copies of a home, by real path and artifact. If several records have the same, the last used one counts, and the others
 * belong to folders that were deleted or moved away. Thread-safe.
 */
public final class WorkingCopies {
    private static final Logger log = LoggerFactory.getLogger(WorkingCopies.class);

    /** A missing folder may have been moved, or be on a disk that is not mounted. */
    private static final int MAX_MISSING = 64;

    /** Hears that a folder is used for its artifact at a new path. Any other use must not make the agent serve it again. */
    public interface MoveListener {
        void moved(ArtifactId artifact, Path from, Path to) throws IOException;
    }

    /** Writes the index and the identities of a folder's files. */
    public interface FilesWriter {
        void write(TreeMetadata into) throws IOException, InterruptedException;
    }

    private final Path folder;
    private final MoveListener listener;
    private final PrivateStreams privateStreams;
    private final Allowances allowances;
    private final List<WorkingCopy> copies = new CopyOnWriteArrayList<>();
    private final AtomicLong lastSequence = new AtomicLong();
    private volatile boolean ownsStore;

    /** The former paths of the moved folders that the listener has not heard of. */
    private final Map<WorkingCopy, Path> formerPaths = new ConcurrentHashMap<>();

    public WorkingCopies(Path storeFolder, MoveListener listener) {
        this.folder = StoreFile.WORKING_COPIES.in(storeFolder);
        this.listener = listener;
        this.privateStreams = new PrivateStreams(storeFolder);
        this.allowances = new Allowances(storeFolder);
    }

    public Allowances allowances() {
        return allowances;
    }

    public PrivateStreams privateStreams() {
        return privateStreams;
    }

    /** Reads a store that this process does not own, for {@link #list} and {@link #edits}. */
    public static WorkingCopies read(Path storeFolder) throws IOException {
        WorkingCopies stored = new WorkingCopies(storeFolder, (_, _, _) -> {});
        stored.load();
        return stored;
    }

    /** Reads the records of earlier runs. */
    public void restore() throws IOException {
        ownsStore = true;
        load();
    }

    private void load() throws IOException {
        if (!Files.isDirectory(folder)) return;
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (!WorkingCopy.isLeftover(child)) WorkingCopy.load(child).ifPresent(copies::add);
                else if (ownsStore) Folders.deleteRecursively(child);
            }
        }
        copies.forEach(copy -> lastSequence.accumulateAndGet(copy.state().sequence(), Math::max));
    }

    /** The folders that exist, the last used first. */
    public List<FolderStatus> list() {
        return present().stream().map(WorkingCopy::status).toList();
    }

    /** The same for one path, to which a folder may have been moved. */
    public List<FolderStatus> listAt(Path path) throws IOException {
        return at(path).stream().map(WorkingCopy::status).toList();
    }

    /** The conflict copies that updates have made in a folder, and that the user has not removed yet. */
    public List<String> conflictsAt(Path path, ArtifactId artifact) {
        return recordedAt(path, artifact).map(WorkingCopy::conflicts).orElse(List.of());
    }

    /** The same for all folders that have any, by path. */
    public Map<String, List<String>> conflicts() {
        Map<String, List<String>> byFolder = new TreeMap<>();
        for (WorkingCopy copy : current()) {
            List<String> found = copy.conflicts();
            if (!found.isEmpty()) byFolder.put(copy.path().toString(), found);
        }
        return byFolder;
    }

    /** Remembers conflict copies, if the folder has a record. */
    public void addConflicts(Path path, ArtifactId artifact, PathList copies) throws IOException {
        Optional<WorkingCopy> copy = recordedAt(path, artifact);
        if (copy.isPresent() && copies.count() > 0) copy.get().addConflicts(copies.paths());
    }

    /** Finds out whether the artifact's folder was moved to this path. */
    public void followMove(Path path, ArtifactId artifact) throws IOException {
        find(path, artifact);
    }

    /** Walks a folder, and returns its edits. */
    public TreeChanges edits(FolderStatus status) throws AgentException, IOException, InterruptedException {
        WorkingCopy copy = recordedAt(Path.of(status.path()), status.artifact())
                .orElseThrow(() -> ErrorCode.FILE_NOT_FOUND.exception(
                        status.path() + " is no longer a copy of " + status.artifact(),
                        "list the shared folders again"));
        if (ownsStore) copy.recover();
        try (Checkout checkout = new Checkout(copy)) {
            return checkout.edits();
        } catch (ScanException e) {
            throw TreeProblems.of(e);
        }
    }

    /** Opens the working copy of an artifact at a path. Empty if there is none, or if its base is damaged. */
    public Optional<Checkout> open(Path path, ArtifactId artifact) throws IOException, InterruptedException {
        WorkingCopy copy = find(path, artifact).orElse(null);
        if (copy == null) return Optional.empty();
        try {
            copy.recover();
            return Optional.of(new Checkout(copy));
        } catch (InvalidIndexException | NoSuchFileException e) {
            log.warn("the base of {} is damaged: {}", path, e.toString());
            return Optional.empty();
        }
    }

    /** Opens the last used record of a real path as it is. */
    public Optional<Checkout> openLatest(Path path) throws IOException {
        WorkingCopy latest = current().stream()
                .filter(copy -> copy.path().equals(path))
                .findFirst()
                .orElse(null);
        return latest == null ? Optional.empty() : Optional.of(new Checkout(latest));
    }

    /** Opens the intact records of an artifact as they are. */
    public List<Checkout> openAll(ArtifactId artifact) {
        return openAll(copy -> copy.belongsTo(artifact));
    }

    /** The same for the synced folders, whose bases may have to be written first, or for the others. */
    public List<Checkout> openAll(ArtifactId artifact, boolean areSynced) {
        return openAll(copy -> copy.belongsTo(artifact) && copy.syncedBase().isPresent() == areSynced);
    }

    private List<Checkout> openAll(Predicate<WorkingCopy> isWanted) {
        List<Checkout> opened = new ArrayList<>();
        for (WorkingCopy copy : current()) {
            try {
                if (isWanted.test(copy)) opened.add(new Checkout(copy));
            } catch (IOException e) {
                log.warn("the base of {} is damaged: {}", copy.path(), e.toString());
            }
        }
        return opened;
    }

    /** Lets a sync answer for its folder, if that has a record. Looks at no folder. */
    public void follow(Path path, ArtifactId artifact, SyncedBase base) {
        recordedAt(path, artifact).ifPresent(copy -> copy.follow(base, this::nextSequence));
    }

    /** The same, but it creates a missing record once the sync has a version, and notes if the folder was recreated. Returns whether there is a record. */
    public boolean register(Path path, ArtifactId artifact, SyncedBase base) throws IOException, InterruptedException {
        if (recordedAt(path, artifact).isEmpty()) {
            try (Scratch scratch = Scratch.in(folder)) {
                FolderEvent event = base.write(scratch.files()).orElse(null);
                if (event != null) add(path, artifact, FolderHistory.NONE, event, WorkingCopy.synced(scratch.files()));
            }
        }
        WorkingCopy copy = recordedAt(path, artifact).orElse(null);
        if (copy == null) return false;
        Place place = Place.of(path);
        if (!place.equals(copy.state().place())) copy.moveTo(place, copy.state().sequence());
        copy.follow(base, this::nextSequence);
        return true;
    }

    /** Makes a folder whose sync has ended an ordinary working copy. */
    public void stopFollowing(SyncedBase base) {
        copies.stream()
                .filter(copy -> copy.syncedBase().equals(Optional.of(base)))
                .forEach(WorkingCopy::stopFollowing);
    }

    /** The bases of an artifact's synced folders. */
    public List<SyncedBase> syncedBasesOf(ArtifactId artifact) {
        return current().stream()
                .filter(copy -> copy.belongsTo(artifact))
                .flatMap(copy -> copy.syncedBase().stream())
                .toList();
    }

    /** The records of an artifact, also of missing folders. Looks at no folder. */
    public List<FolderStatus> recordsOf(ArtifactId artifact) {
        return current().stream()
                .filter(copy -> copy.belongsTo(artifact))
                .map(WorkingCopy::status)
                .toList();
    }

    /** Gives a folder without a record one, if it equals a version that another folder has had. */
    public Optional<Checkout> recognize(Path path, ArtifactId artifact, HashProgress progress)
            throws AgentException, IOException, InterruptedException {
        List<FolderHistory> histories = all().stream()
                .filter(copy -> copy.belongsTo(artifact))
                .map(WorkingCopy::history)
                .toList();
        if (histories.isEmpty()) return Optional.empty();
        try (Scratch scratch = Scratch.in(folder)) {
            FolderHistory history = UnrecordedFolders.recognize(path, histories, scratch.files(), progress)
                    .orElse(null);
            if (history == null) return Optional.empty();
            FolderEvent found = new FolderEvent.Downloaded(history.parts().getFirst(), null, FolderEvent.Mode.UPDATED);
            return Optional.of(new Checkout(add(path, artifact, history, found, WorkingCopy.synced(scratch.files()))));
        }
    }

    /** Records a push or a download. Its index and identities must be on disk durably. */
    public void record(Path path, ArtifactId artifact, FolderEvent event, TreeMetadata files)
            throws IOException, InterruptedException {
        FolderEvent.Mode mode =
                event instanceof FolderEvent.Downloaded download ? download.mode() : FolderEvent.Mode.UPDATED;
        Optional<WorkingCopy> existing = recordedAt(path, artifact).filter(_ -> mode != FolderEvent.Mode.CREATED);
        if (existing.isPresent()) existing.get().apply(event, files, nextSequence());
        else add(path, artifact, FolderHistory.NONE, event, files);
        if (mode == FolderEvent.Mode.UPDATED) return;
        // This artifact's files would pass for edits of another. An overwritten folder may still have private or pushed
        // files.
        for (WorkingCopy other : copies) {
            boolean isObsolete = mode == FolderEvent.Mode.CREATED
                    || (other.history().lastPush() == null && !other.history().hasPrivateFiles());
            if (isObsolete && other.path().equals(path) && !other.belongsTo(artifact)) delete(other);
        }
    }

    /** The same for files that have no metadata yet. */
    public void record(Path path, ArtifactId artifact, FolderEvent event, FilesWriter files)
            throws IOException, InterruptedException {
        try (Scratch scratch = Scratch.in(folder)) {
            files.write(scratch.files());
            record(path, artifact, event, WorkingCopy.synced(scratch.files()));
        }
    }

    /** Records that an update to a part was cut short. */
    public void recordInterruption(Path path, ArtifactId artifact, Part part, Path index) throws IOException {
        Optional<WorkingCopy> copy = recordedAt(path, artifact);
        if (copy.isEmpty()) return;
        copy.get().beginUpdate(part, index);
        copy.get().endUpdate();
    }

    /** Whether the folder was pushed or updated after this time. */
    public boolean wasUsedAfter(Path path, ArtifactId artifact, Instant time) {
        return recordedAt(path, artifact)
                .filter(copy -> copy.state().sequence() > time.toEpochMilli())
                .isPresent();
    }

    /** Forgets the oldest of the missing folders. Call it periodically from a thread that may block. */
    public void prune() {
        if (copies.size() <= MAX_MISSING) return;
        List<WorkingCopy> missing = new ArrayList<>(all());
        missing.removeAll(Set.copyOf(present()));
        try {
            while (missing.size() > MAX_MISSING) delete(missing.removeLast());
        } catch (IOException e) {
            log.warn("cannot forget a missing folder: {}", e.toString());
        }
    }

    /** Every record, the last used first. */
    List<WorkingCopy> all() {
        return copies.stream()
                .map(copy -> Map.entry(copy.state().sequence(), copy))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList()
                .reversed();
    }

    /** The record that counts for each path and artifact. */
    List<WorkingCopy> current() {
        Set<List<Object>> seen = new HashSet<>();
        return all().stream()
                .filter(copy -> seen.add(
                        List.of(copy.state().place().path(), copy.state().artifact())))
                .toList();
    }

    private List<WorkingCopy> present() {
        return current().stream().filter(copy -> Files.exists(copy.path())).toList();
    }

    /** The records of a folder, which follow it if it was renamed. */
    List<WorkingCopy> at(Path path) throws IOException {
        Place place = Place.of(path);
        Set<ArtifactId> artifacts = new HashSet<>();
        for (WorkingCopy copy : all()) {
            if (copy.state().place().wasRenamedTo(place)
                    && (place.hasBirthTime() || copy.path().equals(path) || copy.resembles(path))
                    && artifacts.add(copy.state().artifact())) move(copy, place);
        }
        return current().stream().filter(copy -> copy.path().equals(path)).toList();
    }

    /** Resolves only the artifact's own paths, since any may be on a network folder that does not answer. */
    private Optional<WorkingCopy> find(Path path, ArtifactId artifact) throws IOException {
        if (at(path).stream().noneMatch(copy -> copy.belongsTo(artifact))) {
            Place place = Place.of(path);
            for (WorkingCopy copy : current().reversed()) {
                if (copy.belongsTo(artifact) && copy.state().place().leadsTo(place)) move(copy, place);
            }
        }
        Optional<WorkingCopy> found = recordedAt(path, artifact);
        Path former = found.map(formerPaths::remove).orElse(null);
        if (former != null && recordedAt(former, artifact).isEmpty())
            listener.moved(found.orElseThrow().state().artifact(), former, path);
        return found;
    }

    private Optional<WorkingCopy> recordedAt(Path path, ArtifactId artifact) {
        return all().stream()
                .filter(copy -> copy.path().equals(path) && copy.belongsTo(artifact))
                .findFirst();
    }

    private void move(WorkingCopy copy, Place to) throws IOException {
        boolean isCurrent = current().contains(copy);
        if (isCurrent && copy.state().place().equals(to)) return;
        if (isCurrent) {
            copy.refresh(); // after a restart, its sync would not find the record
            formerPaths.putIfAbsent(copy, copy.path());
            allowances.move(copy.path(), Path.of(to.path()), copy.state().artifact());
        }
        boolean hasRival =
                recordedAt(Path.of(to.path()), copy.state().artifact()).isPresent();
        copy.moveTo(to, hasRival ? nextSequence() : copy.state().sequence());
    }

    private WorkingCopy add(
            Path path, ArtifactId artifact, FolderHistory history, FolderEvent event, TreeMetadata files)
            throws IOException, InterruptedException {
        WorkingCopy copy = WorkingCopy.create(folder, Place.of(path), artifact, history);
        copy.apply(event, files, nextSequence());
        copies.add(copy);
        return copy;
    }

    private void delete(WorkingCopy copy) throws IOException {
        copies.remove(copy);
        formerPaths.remove(copy);
        copy.delete();
    }

    private long nextSequence() {
        return lastSequence.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
    }
}
