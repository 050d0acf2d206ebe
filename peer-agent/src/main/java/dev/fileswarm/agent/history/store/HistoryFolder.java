package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.EntryText;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One artifact's folder: its {@code log}, kept files by their content ids, and indexes by their tree ids. Not thread-safe. */
final class HistoryFolder {
    private static final Logger log = LoggerFactory.getLogger(HistoryFolder.class);

    /** More changes than this, or than a quarter of the tree, take more space than the index. */
    private static final int MIN_UNDO_LIMIT = 200;

    private static final int MAX_UNDO_LIMIT = 20_000;

    /** An overlay may have a quarter as many paths as its tree has files, within these bounds. Each reader merges it in memory. */
    private static final int MIN_OVERLAY_LIMIT = 1_000;

    private static final int MAX_OVERLAY_LIMIT = 50_000;

    private static final String LOG = "log";

    private final Path path;

    /** Null until it is needed. */
    private @Nullable HistoryLog loaded;

    HistoryFolder(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    HistoryLog records() throws IOException {
        if (loaded == null) loaded = HistoryLog.read(logFile());
        return loaded;
    }

    Path logFile() {
        return path.resolve(LOG);
    }

    /** Takes a content id or a tree id. */
    Path fileOf(String id) {
        return path.resolve(id);
    }

    /** Where a content is if it was kept: here, or in one of the artifact's subfolders of shelves. */
    Path locate(ContentId content, List<Path> shelved) {
        Path own = fileOf(content.toString());
        if (shelved.isEmpty() || Files.exists(own)) return own;
        return shelved.stream()
                .map(subfolder -> subfolder.resolve(content.toString()))
                .filter(Files::exists)
                .findFirst()
                .orElse(own);
    }

    /** The same folder on a shelf. */
    Path on(Shelves.Shelf shelf) {
        return shelf.path().resolve(path.getFileName());
    }

    /** Gives a durable file a name in this folder, in one step. */
    void link(Path file, String id) throws IOException {
        PrivateFiles.createFolder(path);
        // A file that is already there may be open under another name.
        if (!Ability.REPLACING_OPEN_FILES.isAvailable()
                && Files.exists(fileOf(id))
                && Files.mismatch(file, fileOf(id)) < 0) return;
        Path next = path.resolve("next");
        Disk.current().delete(next);
        Placement.linkOrCopy(file, next);
        DurableFiles.renameUnsynced(next, fileOf(id));
        Disk.current().delete(next); // renaming onto another name of the same file leaves both
    }

    /** Opens the entries of the last version. */
    VersionEntries openLast() throws IOException {
        HistoryLog records = records();
        Overlay overlay = records.overlay();
        return VersionEntries.open(
                fileOf(records.indexOf(records.steps().size() - 1).toString()),
                overlay == null ? Map.of() : overlay.merged());
    }

    /** Whether the last version has its index, and that is valid. */
    boolean isLastIntact() {
        try (VersionEntries _ = openLast()) {
            return true;
        } catch (IOException damaged) {
            return false;
        }
    }

    /** Whether a step from this tree can be {@linkplain #advance appended}. Reads no index. */
    boolean canAdvanceFrom(TreeId parent) throws IOException {
        HistoryLog records = records();
        return records.endsWith(parent)
                && Files.exists(
                        fileOf(records.indexOf(records.steps().size() - 1).toString()));
    }

    /** Makes a version the last one, and deletes the index that this makes needless. */
    VersionStep record(ArtifactVersion version, VersionStep.Holding holding, Path index, long clockMillis)
            throws IOException {
        HistoryLog former = records();
        if (former.overlay() != null && !former.endsWith(version.tree())) {
            try {
                storeIndex(former.steps().getLast().version(), Map.of());
            } catch (InvalidIndexException | NoSuchFileException damaged) {
                log.warn("the last index in {} is damaged: {}", path, damaged.toString());
            }
        }
        link(index, version.tree().toString());
        VersionStep step = stepTo(version, holding, index, clockMillis);
        appendStep(step, Map.of(), null);
        return step;
    }

    /**
     * The same for a step that leads back to the last version. It writes an index only when the overlay has grown too large.
     *
     * @param redo the {@link EntryText} that the step's version has at each path that differs
     */
    void advance(VersionStep step, Map<String, String> redo, Modes modes) throws IOException {
        Overlay former = records().overlay();
        Overlay overlay = former == null
                ? new Overlay(Objects.requireNonNull(step.previous()), List.of(redo))
                : former.plus(redo);
        boolean fits =
                overlay.countPaths() <= Math.clamp(step.version().files() / 4, MIN_OVERLAY_LIMIT, MAX_OVERLAY_LIMIT);
        if (!fits) storeIndex(step.version(), redo);
        appendStep(step, Map.of(step.version().number(), modes), fits ? overlay : null);
    }

    /** Stores the index of a version that differs from the last one by these entries. */
    private void storeIndex(ArtifactVersion version, Map<String, String> changed) throws IOException {
        Path draft = path.resolve("draft");
        try (VersionEntries entries = openLast().with(changed)) {
            entries.write(version, "", draft);
            SteadyFile.sync(draft);
            link(draft, version.tree().toString());
        } finally {
            Disk.current().delete(draft);
        }
    }

    private void appendStep(VersionStep step, Map<Long, Modes> modes, @Nullable Overlay overlay) throws IOException {
        Overlay former = records().overlay();
        append(new HistoryLog(
                step.version().artifact(), List.of(step), KeptFileList.EMPTY, KeptFileList.EMPTY, modes, overlay));
        if (overlay != null) return;
        for (TreeId tree : Arrays.asList(step.previous(), former == null ? null : former.base())) {
            if (tree != null && anchorsOf(records()).noneMatch(tree::equals))
                Files.deleteIfExists(fileOf(tree.toString()));
        }
    }

    private VersionStep stepTo(ArtifactVersion version, VersionStep.Holding holding, Path index, long clockMillis)
            throws IOException {
        HistoryLog records = records();
        if (records.steps().isEmpty()) return new VersionStep(version, holding, clockMillis, 0, null, Map.of());
        TreeId previous = records.steps().getLast().version().tree();
        return undo(fileOf(previous.toString()), index)
                .map(undo -> new VersionStep(version, holding, clockMillis, 0, previous, undo))
                .orElseGet(() -> new VersionStep(
                        version,
                        holding,
                        clockMillis,
                        fileOf(previous.toString()).toFile().length(),
                        null,
                        Map.of()));
    }

    private static Optional<Map<String, String>> undo(Path formerIndex, Path nextIndex) {
        try (TreeIndex former = TreeIndex.open(formerIndex);
                TreeIndex next = TreeIndex.open(nextIndex)) {
            if (former.isSingleFile() != next.isSingleFile()) return Optional.empty();
            int limit = Math.clamp(former.entryCount() / 4, MIN_UNDO_LIMIT, MAX_UNDO_LIMIT);
            Map<String, String> undo = new HashMap<>();
            for (EntryPair pair : next.changesSince(former)) {
                undo.put(pair.any().path(), EntryText.of(pair.former()));
                if (undo.size() > limit) return Optional.empty();
            }
            return Optional.of(undo);
        } catch (IOException e) {
            log.warn("history cannot compare with {}: {}", formerIndex, e.toString());
            return Optional.empty();
        }
    }

    /** Makes the folder's new files durable, and then the records that name them. */
    void append(HistoryLog added) throws IOException {
        HistoryLog former = records();
        loaded = null; // after a failure, only the file knows what was written
        if (!Files.exists(logFile())) {
            PrivateFiles.createFolder(path);
            Files.createFile(logFile(), FileAccess.current().privateFile(path));
            DurableFiles.syncFolder(Objects.requireNonNull(path.getParent()));
        }
        if (added.namesFilesAfter(former)) DurableFiles.syncFolder(path);
        added.appendTo(logFile(), former);
        loaded = former.plus(added);
    }

    /** Replaces the log. A power cut may bring back the former one, until the folder is synced, as it is before the next record. */
    void rewrite(HistoryLog kept) throws IOException {
        if (kept.equals(records())) return;
        DurableFiles.writeRevertible(
                logFile(), () -> kept.linesAfter(HistoryLog.EMPTY).iterator());
        loaded = kept;
    }

    void delete() throws IOException {
        loaded = null;
        Folders.deleteRecursively(path);
    }

    /** Deletes the files that the records do not name. */
    void sweep(HistoryLog records) throws IOException {
        Set<String> indexes = anchorsOf(records).map(TreeId::toString).collect(Collectors.toSet());
        deleteAllBut(
                path,
                records.files()
                        .contentsOf(file -> file.shelf() == null)
                        .or(indexes::contains)
                        .or(LOG::equals));
    }

    static void deleteAllBut(Path folder, Predicate<String> isNamed) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (!isNamed.test(child.getFileName().toString()))
                    Disk.current().delete(child);
            }
        }
    }

    private static Stream<TreeId> anchorsOf(HistoryLog records) {
        return IntStream.range(0, records.steps().size())
                .filter(records::isAnchor)
                .mapToObj(records::indexOf);
    }
}
