package dev.fileswarm.agent.content.tree.compare;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a folder has at one path of a tree, which may be nothing. A file is hashed at most once. Not thread-safe. */
public final class DiskEntry {
    private static final FileStatus CARRIED_LINK = FileStatus.of(0120777, 0, 1, new FileIdentity(0, 0, 0, 1));

    private final Path path;
    private final @Nullable FileStatus status;
    private final boolean isBelowReplacedFolder;
    private final TreeEntry.@Nullable File recorded;
    private final FolderComparer.Hasher hasher;
    private Optional<ContentId> content;
    private @Nullable String carriedTarget;

    DiskEntry(
            Path path,
            @Nullable FileStatus status,
            boolean isBelowReplacedFolder,
            TreeEntry.@Nullable File recorded,
            FolderComparer.Hasher hasher) {
        this.path = path;
        this.status = status;
        this.isBelowReplacedFolder = isBelowReplacedFolder;
        this.recorded = recorded;
        this.hasher = hasher;
        this.content = Optional.ofNullable(recorded).map(TreeEntry.File::content);
    }

    /** A link of the base that this system has not created. It counts as unchanged while nothing else has its path. */
    static DiskEntry ofCarried(Path path, TreeEntry.Link link, FolderComparer.Hasher hasher) {
        DiskEntry entry = new DiskEntry(path, CARRIED_LINK, /* isBelowReplacedFolder= */ false, null, hasher);
        entry.carriedTarget = link.target();
        return entry;
    }

    public Path path() {
        return path;
    }

    public boolean exists() {
        return status != null;
    }

    /** Whether it is missing because a file or a link has taken the place of a folder above it. */
    public boolean isBelowReplacedFolder() {
        return isBelowReplacedFolder;
    }

    /** Only for an entry that exists. */
    public FileStatus status() {
        return Objects.requireNonNull(status);
    }

    /** The former version's entry, if its recorded identity shows that the file has not changed. */
    public TreeEntry.@Nullable File recorded() {
        return recorded;
    }

    public boolean isFile() {
        return exists() && status().kind() == FileStatus.Kind.FILE;
    }

    public boolean isFolder() {
        return exists() && status().kind() == FileStatus.Kind.FOLDER;
    }

    public boolean hasModeOf(TreeEntry entry) {
        return !(entry instanceof TreeEntry.File file)
                || !Ability.FILE_MODES.isAvailable()
                || file.isExecutable() == status().isExecutable();
    }

    /** Compares the type, and a file's size or a link's target. Reads no file. */
    public boolean looksLike(@Nullable TreeEntry entry) throws IOException {
        return switch (entry) {
            case null -> !exists();
            case TreeEntry.Folder _ -> isFolder();
            case TreeEntry.Link link ->
                exists()
                        && status().kind() == FileStatus.Kind.LINK
                        && link.target()
                                .equals(
                                        carriedTarget != null
                                                ? carriedTarget
                                                : PathNames.current().treePath(Files.readSymbolicLink(path)));
            case TreeEntry.File file -> isFile() && status().identity().sizeBytes() == file.sizeBytes();
        };
    }

    /** Also compares a file's bytes. */
    public boolean hasContentOf(@Nullable TreeEntry entry) throws IOException, InterruptedException {
        return entry instanceof TreeEntry.File file ? hasContent(file.content()) : looksLike(entry);
    }

    public boolean hasContent(ContentId wanted) throws IOException, InterruptedException {
        if (!isFile() || status().identity().sizeBytes() != wanted.sizeBytes()) return false;
        return content().equals(Optional.of(wanted));
    }

    /** Only for a file. Empty if it cannot be read. */
    public Optional<ContentId> content() throws IOException, InterruptedException {
        if (content.isEmpty()) content = hasher.idOf(path, status().identity());
        return content;
    }
}
