package dev.fileswarm.agent.subscription;

import dev.fileswarm.agent.tree.BodyRange;
import dev.fileswarm.agent.tree.FileStatus;
import dev.fileswarm.agent.tree.TreeEntry;
import dev.fileswarm.agent.tree.TreePaths;
import dev.fileswarm.agent.tree.share.HeldTrees;
import dev.fileswarm.agent.tree.share.LeasedCopy;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;

/** Works on the files of a downloaded version, guided by the record from which it is seeded. Follows no symbolic link. */
final class VersionFiles implements AutoCloseable {
    private static final Set<PosixFilePermission> WRITE =
            Set.of(PosixFilePermission.OWNER_WRITE, PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    private final LeasedCopy copy;
    private final Path root;

    private VersionFiles(LeasedCopy copy, Path root) {
        this.copy = copy;
        this.root = root;
    }

    /** Returns empty if the version is missing, or the agent has no record of it, as after {@code withdraw}. */
    static Optional<VersionFiles> open(HeldTrees held, SubscribedFolder folder, FolderRecord.Version version)
            throws IOException {
        Path root = folder.rootOf(version);
        if (Files.isSymbolicLink(folder.folderOf(version.number()))
                || Files.isSymbolicLink(root)
                || !Files.exists(root)) {
            return Optional.empty();
        }
        return held.downloadedTo(root, copy -> copy.tree().equals(version.tree()))
                .map(copy -> new VersionFiles(copy, root));
    }

    /** Whether every entry is as it was downloaded, judging files by their size, mtime and inode. */
    boolean isIntact() throws IOException {
        for (TreeEntry entry : copy.index().entries()) {
            if (!isUnchanged(entry)) return false;
        }
        return true;
    }

    /** Makes the files read-only, since other versions may share them. */
    void seal() throws IOException {
        for (TreeEntry.File file : copy.index().files()) {
            if (!isUnchanged(file)) continue;
            Set<PosixFilePermission> permissions =
                    Files.getPosixFilePermissions(locate(file), LinkOption.NOFOLLOW_LINKS);
            if (permissions.removeAll(WRITE)) Files.setPosixFilePermissions(locate(file), permissions);
        }
    }

    /** Deletes the unchanged entries. Files that were added or edited stay, with the folders above them. */
    void delete() throws IOException {
        Deque<Path> folders = new ArrayDeque<>();
        String replacedFolder = null;
        for (TreeEntry entry : copy.index().entries()) {
            if (replacedFolder != null && TreePaths.isBelow(entry.path(), replacedFolder)) continue;
            if (!isUnchanged(entry)) replacedFolder = entry.path();
            else if (entry instanceof TreeEntry.Folder) folders.push(locate(entry));
            else Files.delete(locate(entry));
        }
        for (Path folder : folders) deleteIfEmpty(folder);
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

    private boolean isUnchanged(TreeEntry entry) throws IOException {
        Path path = locate(entry);
        return switch (entry) {
            case TreeEntry.Folder _ -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
            case TreeEntry.Link link ->
                Files.isSymbolicLink(path)
                        && Files.readSymbolicLink(path).toString().equals(link.target());
            case TreeEntry.File file ->
                copy.findUnchanged(file).isPresent()
                        && FileStatus.of(path, LinkOption.NOFOLLOW_LINKS).isExecutable() == file.isExecutable();
        };
    }

    private Path locate(TreeEntry entry) {
        return BodyRange.locate(copy.index(), root, entry);
    }

    @Override
    public void close() {
        copy.close();
    }
}
