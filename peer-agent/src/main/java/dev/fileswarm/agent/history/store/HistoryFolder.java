package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Placement;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.EntryText;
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
import java.nio.file.Path;
import java.util.ArrayList;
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

    /** Makes a version the last one, and deletes the index that this makes needless. */
    VersionStep record(ArtifactVersion version, VersionStep.Holding holding, Path index, long clockMillis)
            throws IOException {
        link(index, version.tree().toString());
        return append(List.of(stepTo(version, holding, index, clockMillis))).getFirst();
    }

    /** The same for steps that lead to each other. The first keeps its way back only if that leads to the last recorded version. */
    List<VersionStep> record(List<VersionStep> series, Path index) throws IOException {
        link(index, series.getLast().version().tree().toString());
        List<VersionStep> former = records().steps();
        List<VersionStep> steps = new ArrayList<>(series);
        if (former.isEmpty() || !steps.getFirst().leadsTo(former.getLast()))
            steps.set(0, steps.getFirst().first());
        return append(steps);
    }

    private List<VersionStep> append(List<VersionStep> steps) throws IOException {
        append(new HistoryLog(steps.getFirst().version().artifact(), steps, List.of(), Map.of()));
        TreeId previous = steps.getFirst().previous();
        if (previous != null && anchorsOf(records()).noneMatch(previous::equals))
            Files.deleteIfExists(fileOf(previous.toString()));
        return steps;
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
        if (added.namesFiles()) DurableFiles.syncFolder(path);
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
                .mapToObj(position -> records.steps().get(position).version().tree());
    }
}
