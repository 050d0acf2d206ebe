package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.sync.plan.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The marker of a synced folder on its disk. It is a hidden folder with an empty file, whose name is the generation, and a {@code .gitignore}
 * that keeps Git away from both.
 *
 * <p>A rename changes the generation in one step, and needs no room. A restore by {@code rsync} cannot overlook another name, as it would
 * another text of the same size and second.
 */
@NullMarked
record MarkerFolder(Path root) {
    private static final Pattern GENERATION = Pattern.compile("generation-([0-9a-f]{16})");
    private static final int OWNER_BITS = 0700;
    private static final String IGNORE_ALL = "*\n";

    Path location() {
        return root.resolve(OwnFiles.SYNC_PREFIX);
    }

    /** @param keepsTimes whether the disk keeps a ctime, which no copy of the marker gets */
    Folder.Marker read(boolean keepsTimes) throws IOException {
        FileStatus status = FileStatus.ifExists(location());
        if (status == null || status.kind() != FileStatus.Kind.FOLDER) return new Folder.Marker(Set.of(), 0);
        Set<Long> generations = generations();
        long stamp = (31 * status.identity().modifiedNanos() + status.identity().changedNanos()) | 1;
        return new Folder.Marker(generations, keepsTimes || generations.isEmpty() ? stamp : 1);
    }

    private Set<Long> generations() throws IOException {
        try {
            return DiskFolder.namesIn(location()).stream()
                    .map(GENERATION::matcher)
                    .filter(Matcher::matches)
                    .map(name -> HexFormat.fromHexDigitsToLong(name.group(1)))
                    .collect(Collectors.toSet());
        } catch (NoSuchFileException justDeleted) {
            return Set.of();
        }
    }

    /** Returns when the disk has this generation and no other. Its first change of an intact marker is the one that gives it the generation. */
    void write(long generation) throws IOException {
        if (!Files.isDirectory(location(), LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(location());
            Files.createDirectory(location());
            DurableFiles.syncFolder(root);
        }
        StepProbe.step(location());
        if (!Files.isWritable(location()))
            FileAccess.current()
                    .setPermissions(location(), FileAccess.current().permissionsOf(location()) | OWNER_BITS);
        Set<Long> former = generations();
        if (former.isEmpty()) Files.createFile(fileOf(generation));
        for (long other : former) {
            if (other != generation) DurableFiles.renameUnsynced(fileOf(other), fileOf(generation));
        }
        StepProbe.step(location());
        keepGitAway();
        DurableFiles.syncFolder(location());
    }

    private Path fileOf(long generation) {
        return location().resolve("generation-" + HexFormat.of().toHexDigits(generation));
    }

    private void keepGitAway() {
        Path file = location().resolve(".gitignore");
        try {
            if (file.toFile().length() != IGNORE_ALL.length())
                Files.writeString(
                        file,
                        IGNORE_ALL,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        LinkOption.NOFOLLOW_LINKS);
        } catch (IOException full) {
            // The next renewal tries again.
        }
    }
}
