package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.FileChangingException;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.FileStatus;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** One path of an existing target, compared with the entries that two versions have there. A file is hashed at most once. */
final class TargetEntry {
    private final Path path;
    private final FileStatus status;
    private final HashProgress progress;
    private final TreeEntry.@Nullable File recorded;
    private @Nullable ContentId content;

    /**
     * Describes what a {@code stat} call has found.
     *
     * @param recorded the former version's entry, if the file is known not to have changed since that was downloaded
     */
    TargetEntry(Path path, FileStatus status, TreeEntry.@Nullable File recorded, HashProgress progress) {
        this.path = path;
        this.status = status;
        this.progress = progress;
        this.recorded = recorded;
        this.content = recorded == null ? null : recorded.content();
    }

    TreeEntry.@Nullable File recorded() {
        return recorded;
    }

    boolean isFile() {
        return status.kind() == FileStatus.Kind.FILE;
    }

    boolean isFolder() {
        return status.kind() == FileStatus.Kind.FOLDER;
    }

    boolean hasModeOf(TreeEntry entry) {
        return !(entry instanceof TreeEntry.File file) || file.isExecutable() == status.isExecutable();
    }

    /** Compares the type, and a file's bytes or a link's target. An unreadable file equals nothing. */
    boolean hasContentOf(@Nullable TreeEntry entry) throws IOException, InterruptedException {
        return switch (entry) {
            case null -> false;
            case TreeEntry.Folder _ -> isFolder();
            case TreeEntry.Link link ->
                status.kind() == FileStatus.Kind.LINK
                        && Files.readSymbolicLink(path).toString().equals(link.target());
            case TreeEntry.File file ->
                status.kind() == FileStatus.Kind.FILE
                        && status.identity().sizeBytes() == file.sizeBytes()
                        && hasContent(file.content());
        };
    }

    private boolean hasContent(ContentId wanted) throws IOException, InterruptedException {
        try {
            if (content == null)
                content = ContentHasher.hash(path, ChunkLayout::standard, progress)
                        .content();
            return content.equals(wanted);
        } catch (AccessDeniedException | FileChangingException e) {
            return false;
        }
    }
}
