package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.content.hash.ParallelMap;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.FileStatus;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.sharing.tree.share.HeldTrees;
import dev.fileswarm.agent.sharing.tree.share.LeasedCopy;
import dev.fileswarm.agent.sharing.tree.share.TreeCopy;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares the files of a downloaded version with its index, and works on the unchanged ones. Follows no symbolic link. */
final class VersionFiles implements AutoCloseable {
    /** Hears of entries in index order. */
    interface Visitor {
        void visit(TreeEntry entry, Path path) throws IOException;
    }

    /** The status of an entry, and of what has its name in another copy. Null if it is missing or cannot be examined. */
    private record Statuses(
            @Nullable FileStatus own, @Nullable FileStatus former) {}

    private final TreeIndex index;
    private final PathFilter selected;
    private final Path root;
    private final Volume volume;
    private final ContentCheck contents;

    /** The record from which the copy is seeded. Files that it vouches for are not hashed. */
    private final @Nullable LeasedCopy record;

    private VersionFiles(
            TreeIndex index, PathSelection paths, Path root, ContentCheck contents, @Nullable LeasedCopy record) {
        this.index = index;
        this.selected = paths.filter();
        this.root = root;
        this.volume = new Volume(root.resolveSibling("."));
        this.contents = contents;
        this.record = record;
    }

    /** Returns null if the version is missing, or the agent has no record of it, as after {@code withdraw}. */
    static @Nullable VersionFiles recorded(
            HeldTrees held, SubscribedFolder folder, FolderRecord.Version version, ContentCheck contents)
            throws IOException {
        return copyOf(held, folder, version)
                .map(copy -> new VersionFiles(copy.index(), version.paths(), folder.rootOf(version), contents, copy))
                .orElse(null);
    }

    /** The agent's record of a version, which the caller closes. */
    static Optional<LeasedCopy> copyOf(HeldTrees held, SubscribedFolder folder, FolderRecord.Version version)
            throws IOException {
        if (!exist(folder, version)) return Optional.empty();
        return held.subscribedAt(folder.rootOf(version), copy -> describes(copy, version));
    }

    static boolean describes(TreeCopy copy, FolderRecord.Version version) {
        return copy.tree().equals(version.tree())
                && copy.include().equals(version.paths().include())
                && copy.exclude().equals(version.paths().exclude());
    }

    /** Whether the root of a version is there, and no link has replaced it. */
    static boolean exist(SubscribedFolder folder, FolderRecord.Version version) {
        Path root = folder.rootOf(version);
        return !Files.isSymbolicLink(folder.folderOf(version.number()))
                && !Files.isSymbolicLink(root)
                && Files.exists(root);
    }

    /** Judges every file by its hash. */
    static VersionFiles unrecorded(Path indexFile, PathSelection paths, Path root, ContentCheck contents)
            throws IOException {
        return new VersionFiles(TreeIndex.open(indexFile), paths, root, contents, null);
    }

    Path locate(TreeEntry entry) {
        return BodyRange.locate(index, root, entry);
    }

    TreeIndex index() {
        return index;
    }

    /** The entries that the folder should have. */
    Iterable<TreeEntry> entries() {
        return selected.entriesOf(index);
    }

    long sizeBytes() {
        return selected.bytesOf(index);
    }

    /** Whether every entry is intact as far as its status tells. Reads no file. */
    boolean looksWhole() throws IOException, InterruptedException {
        for (TreeEntry entry : index.entries()) {
            FileStatus status = FileStatus.ifExists(locate(entry));
            if (status == null) return false;
            if (!(entry instanceof TreeEntry.File file ? fits(file, status) : isIntact(entry, status))) return false;
        }
        return true;
    }

    private boolean fits(TreeEntry.File file, FileStatus status) {
        return status.kind() == FileStatus.Kind.FILE
                && (status.isExecutable() || !file.isExecutable() || volume.hasFixedModes())
                && status.identity().sizeBytes() == file.sizeBytes();
    }

    Changes changes() throws IOException, InterruptedException {
        Walk walk = new Walk();
        ParallelMap.run(
                entries(),
                entry -> FileStatus.find(locate(entry)),
                (entry, status) -> walk.visit(entry, status.orElse(null)));
        return walk.changes;
    }

    /**
     * Makes the files read-only, since other versions may share them, and keeps the modes that were tightened in another copy. Returns
     * the {@link #changes}.
     *
     * @param former the real path of the root of that copy; null for none
     */
    Changes seal(@Nullable Path former) throws IOException, InterruptedException {
        Walk walk = new Walk();
        ParallelMap.run(entries(), entry -> statusesOf(entry, former), (entry, found) -> {
            FileStatus intact = walk.visit(entry, found.own());
            if (intact == null || entry instanceof TreeEntry.Link) return;
            Modes.seal(locate(entry), intact);
            if (former != null && found.former() != null && !found.former().isSameFile(intact))
                Modes.tighten(locate(entry), intact, BodyRange.locate(index, former, entry), found.former());
        });
        return walk.changes;
    }

    private Statuses statusesOf(TreeEntry entry, @Nullable Path former) throws IOException {
        return new Statuses(
                FileStatus.find(locate(entry)).orElse(null),
                former == null
                        ? null
                        : FileStatus.find(BodyRange.locate(index, former, entry))
                                .orElse(null));
    }

    /** Deletes the unchanged entries and Python's caches. Files that were added or edited stay, with the folders above them. */
    void delete() throws IOException, InterruptedException {
        try (Modes.Unlocked unlocked = new Modes.Unlocked()) {
            for (Path folder : deleteFiles(_ -> true, unlocked)) {
                deleteCaches(folder, unlocked);
                deleteIfEmpty(folder);
            }
            deleteCaches(index.isSingleFile() ? Objects.requireNonNull(root.getParent()) : root, unlocked);
        }
    }

    /** Deletes the unchanged entries that only earlier patterns have selected. */
    void deleteUnselected() throws IOException, InterruptedException {
        if (selected.selectsAll()) return;
        try (Modes.Unlocked unlocked = new Modes.Unlocked()) {
            for (Path folder : deleteFiles(entry -> !selected.selects(entry), unlocked)) deleteIfEmpty(folder);
        }
    }

    /** Deletes the unchanged files and links among some entries, and returns the folders among them, innermost first. */
    private Deque<Path> deleteFiles(Predicate<TreeEntry> isUnwanted, Modes.Unlocked unlocked)
            throws IOException, InterruptedException {
        Deque<Path> folders = new ArrayDeque<>();
        forEachIntact((entry, path) -> {
            if (!isUnwanted.test(entry)) return;
            unlocked.parentOf(path);
            if (entry instanceof TreeEntry.Folder) folders.push(path);
            else Files.delete(path);
        });
        return folders;
    }

    private static void deleteCaches(Path folder, Modes.Unlocked unlocked) throws IOException {
        unlocked.parentOf(folder.resolve(Bytecode.FOLDER));
        Bytecode.deleteIn(folder);
    }

    /** Returns whether the folder is gone. */
    static boolean deleteIfEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
            return !Files.exists(folder, LinkOption.NOFOLLOW_LINKS);
        try {
            Files.delete(folder);
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    /** Examines each entry, selected or not, just before its visit, since the visitor may delete or copy it. */
    void forEachIntact(Visitor visitor) throws IOException, InterruptedException {
        Walk walk = new Walk();
        for (TreeEntry entry : index.entries()) {
            if (walk.visit(entry, null) != null) visitor.visit(entry, locate(entry));
        }
    }

    /** Judges entries in index order. Skips those below a folder that something else has replaced. */
    private final class Walk {
        private final Changes changes = new Changes(new ArrayList<>(), new ArrayList<>());

        /**
         * Returns the status of an intact entry, and null for any other.
         *
         * @param known the status, if it has been read ahead
         */
        @Nullable
        FileStatus visit(TreeEntry entry, @Nullable FileStatus known) throws IOException, InterruptedException {
            List<TreeEntry> edited = changes.edited();
            if (!edited.isEmpty()
                    && TreePaths.isBelow(entry.path(), edited.getLast().path())) return null;
            FileStatus status = known == null ? FileStatus.ifExists(locate(entry)) : known;
            if (status != null && isIntact(entry, status)) return status;
            boolean isRecompiled = status != null && status.kind() == FileStatus.Kind.FILE && Bytecode.isCache(entry);
            if (!isRecompiled) (status == null ? changes.missing() : edited).add(entry);
            return null;
        }
    }

    /** A mode is the machine's own business, except that a program must stay executable. */
    private boolean isIntact(TreeEntry entry, FileStatus status) throws IOException, InterruptedException {
        return switch (entry) {
            case TreeEntry.Folder _ -> status.kind() == FileStatus.Kind.FOLDER;
            case TreeEntry.Link link ->
                status.kind() == FileStatus.Kind.LINK
                        && Files.readSymbolicLink(locate(link)).toString().equals(link.target());
            case TreeEntry.File file ->
                fits(file, status)
                        && ((record != null && record.isRecorded(file, status.identity()))
                                || contents.has(locate(file), status.identity(), file.content()));
        };
    }

    @Override
    public void close() throws IOException {
        if (record == null) index.close();
        else record.close();
    }
}
