package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.store.Permissions;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores the published bytes of files that are being rewritten, so that a new version can keep them. They lie in that version's
 * {@link ServedCopyFolder}, and are served from there. Not thread-safe.
 */
public final class StandIns {

    /** The most that the stand-ins of one version may take. */
    public static final long MAX_BYTES = CachePlan.MAX_FOLDER_BYTES;

    private final SharedTrees trees;
    private final Path source;
    private final ServedCopyFolder folder;
    private long leftBytes = MAX_BYTES;

    public StandIns(SharedTrees trees, Path source, ServedCopyFolder folder) {
        this.trees = trees;
        this.source = source;
        this.folder = folder;
    }

    /** Empty if no copy of the source has the bytes any more, or if they are too many. */
    public Optional<Path> restore(TreeEntry.File published, Path original) throws IOException {
        if (published.sizeBytes() > leftBytes) return Optional.empty();
        Files.createDirectories(folder.metadata().standIns());
        Path file = folder.metadata().standIn(published.path());
        LocalBytes copies = PublishedBytes.of(trees, copy -> copy.path().equals(source.toString()));
        // A file that was appended to still has the bytes.
        if (!copies.or(_ -> Stream.of(FileBytes.of(original))).extract(published, file)) return Optional.empty();
        SteadyFile.sync(file);
        int mode = FileAccess.current().modeOf(original) & Modes.ALL & ~Permissions.OWNER_EXECUTE;
        FileAccess.current().setMode(file, published.isExecutable() ? mode | Permissions.OWNER_EXECUTE : mode);
        leftBytes -= published.sizeBytes();
        return Optional.of(file);
    }
}
