package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.content.tree.BodyRange;
import dev.fileswarm.agent.content.tree.Bytecode;
import dev.fileswarm.agent.content.tree.DesktopFiles;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.compare.DiskEntry;
import dev.fileswarm.agent.content.tree.compare.FolderComparer;
import dev.fileswarm.agent.fleet.subscription.state.FolderRecord;
import dev.fileswarm.agent.folder.served.HeldTrees;
import dev.fileswarm.agent.folder.served.LeasedCopy;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.subscription.PathSelection;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Compares the files of a downloaded version with its index, and works on the unchanged ones. Follows no symbolic link. */
final class VersionFiles implements AutoCloseable {
    /** Hears of entries in index order. */
    interface Visitor {
        void visit(TreeEntry entry, Path path) throws IOException;
    }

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

    static boolean describes(ServedCopy copy, FolderRecord.Version version) {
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
    boolean looksWhole() throws IOException {
        FolderComparer comparer = comparer();
        for (TreeEntry entry : index.entries()) {
            if (!fits(entry, comparer.next(entry))) return false;
        }
        return true;
    }

    /** A mode is the machine's own business, except that a program must stay executable. */
    private boolean fits(TreeEntry entry, DiskEntry found) throws IOException {
        return found.looksLike(entry)
                && (found.hasModeOf(entry) || found.status().isExecutable() || volume.hasFixedModes());
    }

    Changes changes() throws IOException, InterruptedException {
        return changes(entries(), (_, _) -> {});
    }

    private Changes changes(Iterable<TreeEntry> entries, FolderComparer.Visitor ofIntact)
            throws IOException, InterruptedException {
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>());
        comparer().walk(entries, (entry, found) -> {
            if (isIntact(entry, found)) ofIntact.visit(entry, found);
            else if (!found.isBelowReplacedFolder() && !(found.isFile() && Bytecode.isCache(entry)))
                (found.exists() ? changes.edited() : changes.missing()).add(entry);
        });
        return changes;
    }

    /**
     * Makes the files read-only, since other versions may share them, and keeps the modes that were tightened in another copy. Returns
     * the {@link #changes}.
     *
     * @param former the real path of the root of that copy; null for none
     * @param linked that copy, if a download has just made this one from it; what they share is not examined again
     */
    Changes seal(@Nullable Path former, @Nullable VersionFiles linked) throws IOException, InterruptedException {
        return changes(linked == null ? entries() : entriesBeyond(linked), (entry, found) -> {
            if (entry instanceof TreeEntry.Link) return;
            Modes.seal(found.path(), found.status());
            if (former == null) return;
            Path other = BodyRange.locate(index, former, entry);
            FileStatus status = FileStatus.find(other).orElse(null);
            if (status != null && !status.isSameFile(found.status()))
                Modes.tighten(found.path(), found.status(), other, status);
        });
    }

    /** The folders, and the files that are other inodes than in the base. */
    private Iterable<TreeEntry> entriesBeyond(VersionFiles base) throws IOException {
        if (record == null || base.record == null) return entries();
        FileIdentityTable identities = record.files().identities();
        BitSet shared = new BitSet();
        for (EntryPair pair : EntryPair.of(base.index.files(), index.files())) {
            if (pair.former() instanceof TreeEntry.File before && pair.next() instanceof TreeEntry.File after) {
                Optional<FileIdentity> identity = identities.get(after.number());
                shared.set(after.number(), identity.isPresent() && base.record.isRecorded(before, identity.get()));
            }
        }
        return () -> StreamSupport.stream(
                        selected.without(shared).entriesOf(index).spliterator(), false)
                .filter(entry -> !(entry instanceof TreeEntry.Link))
                .iterator();
    }

    /** Only for a version that has a record. */
    Path indexFile() {
        return Objects.requireNonNull(record).indexFile();
    }

    /** The paths of the unchanged files that another version replaces or removes. */
    Map<EntryPair, Path> supersededBy(VersionFiles next) throws IOException, InterruptedException {
        Map<String, EntryPair> changes = new LinkedHashMap<>();
        for (EntryPair change : next.index.changesSince(index)) {
            if (change.former() instanceof TreeEntry.File file && selected.selects(file))
                changes.put(file.path(), change);
        }
        Map<EntryPair, Path> paths = new LinkedHashMap<>();
        FolderComparer comparer = comparer();
        for (EntryPair change : changes.values()) {
            TreeEntry file = Objects.requireNonNull(change.former());
            if (isIntact(file, comparer.peek(new EntryPair(file, file)))) paths.put(change, locate(file));
        }
        return paths;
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
            else if (!path.toFile().delete()) Files.delete(path); // costs another stat, but says why it fails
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
        DesktopFiles.deleteIfAlone(folder);
        try {
            Files.delete(folder);
            return true;
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    /** Examines each entry, selected or not, just before its visit, since the visitor may delete or copy it. */
    void forEachIntact(Visitor visitor) throws IOException, InterruptedException {
        FolderComparer comparer = comparer();
        for (TreeEntry entry : index.entries()) {
            if (isIntact(entry, comparer.next(entry))) visitor.visit(entry, locate(entry));
        }
    }

    private FolderComparer comparer() {
        return new FolderComparer(
                this::locate, record == null ? FolderComparer.Identities.NONE : record::isRecorded, contents::idOf);
    }

    private boolean isIntact(TreeEntry entry, DiskEntry found) throws IOException, InterruptedException {
        return fits(entry, found) && (!found.isFile() || found.hasContentOf(entry));
    }

    @Override
    public void close() throws IOException {
        if (record == null) index.close();
        else record.close();
    }
}
