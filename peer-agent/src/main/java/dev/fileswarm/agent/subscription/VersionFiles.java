package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.tree.BodyRange;
import dev.fileswarm.agent.tree.FileStatus;
import dev.fileswarm.agent.tree.TreeEntry;
import dev.fileswarm.agent.tree.TreeIndex;
import dev.fileswarm.agent.tree.TreePaths;
import dev.fileswarm.agent.tree.share.HeldTrees;
import dev.fileswarm.agent.tree.share.LeasedCopy;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares the files of a downloaded version with its index, and works on the unchanged ones. Follows no symbolic link. */
final class VersionFiles implements AutoCloseable {
    enum Finding {
        INTACT,
        MISSING,
        EDITED
    }

    /** Hears of entries in index order. A missing one has no status. */
    interface Visitor {
        void visit(TreeEntry entry, Path path, Finding finding, @Nullable FileStatus status) throws IOException;
    }

    private final TreeIndex index;
    private final Path root;
    private final ContentCheck contents;

    /** The record from which the copy is seeded. Files that it vouches for are not hashed. */
    private final @Nullable LeasedCopy record;

    private VersionFiles(TreeIndex index, Path root, ContentCheck contents, @Nullable LeasedCopy record) {
        this.index = index;
        this.root = root;
        this.contents = contents;
        this.record = record;
    }

    /** Returns null if the version is missing, or the agent has no record of it, as after {@code withdraw}. */
    static @Nullable VersionFiles recorded(
            HeldTrees held, SubscribedFolder folder, FolderRecord.Version version, ContentCheck contents)
            throws IOException {
        Path root = folder.rootOf(version);
        if (Files.isSymbolicLink(folder.folderOf(version.number()))
                || Files.isSymbolicLink(root)
                || !Files.exists(root)) return null;
        return held.downloadedTo(root, copy -> copy.tree().equals(version.tree()))
                .map(copy -> new VersionFiles(copy.index(), root, contents, copy))
                .orElse(null);
    }

    /** Judges every file by its hash. */
    static VersionFiles unrecorded(Path indexFile, Path root, ContentCheck contents) throws IOException {
        return new VersionFiles(TreeIndex.open(indexFile), root, contents, null);
    }

    Path locate(TreeEntry entry) {
        return BodyRange.locate(index, root, entry);
    }

    Changes changes() throws IOException, InterruptedException {
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>());
        walk((entry, _, finding, _) -> {
            if (finding == Finding.MISSING) changes.missing().add(entry);
            if (finding == Finding.EDITED) changes.edited().add(entry);
        });
        return changes;
    }

    /**
     * Makes the files read-only, since other versions may share them, and keeps the modes that were tightened in another copy.
     *
     * @param former the real path of the root of that copy; null for none
     */
    void seal(@Nullable Path former) throws IOException, InterruptedException {
        walk((entry, path, finding, status) -> {
            if (finding != Finding.INTACT || entry instanceof TreeEntry.Link) return;
            Modes.seal(
                    path,
                    Objects.requireNonNull(status),
                    former == null ? null : BodyRange.locate(index, former, entry));
        });
    }

    /** Deletes the unchanged entries. Files that were added or edited stay, with the folders above them. */
    void delete() throws IOException, InterruptedException {
        Deque<Path> folders = new ArrayDeque<>();
        try (Modes.Unlocked unlocked = new Modes.Unlocked()) {
            walk((entry, path, finding, _) -> {
                if (finding != Finding.INTACT) return;
                unlocked.parentOf(path);
                if (entry instanceof TreeEntry.Folder) folders.push(path);
                else Files.delete(path);
            });
            for (Path folder : folders) deleteIfEmpty(folder);
        }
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

    /** Visits every entry but those below a folder that something else has replaced. */
    void walk(Visitor visitor) throws IOException, InterruptedException {
        String replaced = null;
        for (TreeEntry entry : index.entries()) {
            if (replaced != null && TreePaths.isBelow(entry.path(), replaced)) continue;
            Path path = locate(entry);
            FileStatus status = statusOf(path);
            Finding finding = status == null ? Finding.MISSING : examine(entry, path, status);
            if (finding == Finding.EDITED) replaced = entry.path();
            visitor.visit(entry, path, finding, status);
        }
    }

    private static @Nullable FileStatus statusOf(Path path) throws IOException {
        try {
            return FileStatus.of(path, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** A mode is the machine's own business, except that a program must stay executable. */
    private Finding examine(TreeEntry entry, Path path, FileStatus status) throws IOException, InterruptedException {
        boolean isIntact = switch (entry) {
            case TreeEntry.Folder _ -> status.kind() == FileStatus.Kind.FOLDER;
            case TreeEntry.Link link ->
                status.kind() == FileStatus.Kind.LINK
                        && Files.readSymbolicLink(path).toString().equals(link.target());
            case TreeEntry.File file ->
                status.kind() == FileStatus.Kind.FILE
                        && (status.isExecutable() || !file.isExecutable())
                        && ((record != null && record.isRecorded(file, status.identity()))
                                || contents.has(path, status.identity(), file.content()));
        };
        return isIntact ? Finding.INTACT : Finding.EDITED;
    }

    @Override
    public void close() throws IOException {
        if (record == null) index.close();
        else record.close();
    }
}
