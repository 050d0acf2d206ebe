package dev.fileswarm.agent.bucket.imports;

import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.content.tree.TreeLimits;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.HistoryService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.ArtifactName;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder in which the files of one artifact gather until they are pushed. One process at a time holds it. */
public final class ImportFolder implements AutoCloseable {
    private static final Pattern FORBIDDEN_IN_PATH = Pattern.compile("[\\p{Cc}\\p{Cs}\\\\]");

    private final Path path;
    private final FileChannel lock;
    private final HistoryService history;

    private ImportFolder(Path path, FileChannel lock, HistoryService history) {
        this.history = history;
        this.path = path;
        this.lock = lock;
    }

    /** Locks the artifact's folder below the parent, or fails if another import holds it. */
    public static ImportFolder lock(Path parent, ArtifactName artifact, HistoryService history)
            throws AgentException, IOException {
        PrivateFiles.createFolder(parent);
        String name = artifact.value();
        FileChannel lock = FileChannel.open(
                parent.resolve("." + name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isLocked = false;
        try {
            isLocked = tryLock(lock);
        } finally {
            if (!isLocked) lock.close();
        }
        if (isLocked) return new ImportFolder(parent.resolve(name), lock, history);
        throw ErrorCode.FILE_IN_USE.exception(
                "another import of " + artifact + " is running", "wait until it has finished");
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Whether an untrusted path is valid, and stays inside its folder. */
    public static boolean isSafe(String path) {
        if (FORBIDDEN_IN_PATH.matcher(path).find() || utf8Bytes(path) > TreeLimits.MAX_PATH_BYTES) return false;
        for (String name : path.split("/", -1)) {
            boolean isSpecial = name.isEmpty() || name.equals(".") || name.equals("..");
            if (isSpecial || utf8Bytes(name) > TreeLimits.MAX_NAME_BYTES) return false;
        }
        return true;
    }

    private static int utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    public Path path() {
        return path;
    }

    /** A file of this import that is not pushed. */
    public Path sibling(String suffix) {
        return path.resolveSibling("." + path.getFileName() + "." + suffix);
    }

    /** Takes the sizes of the files by path. Keeps what earlier runs left of them, deletes everything else, and checks that the rest will fit. */
    public void prepare(Map<String, Long> sizes) throws AgentException, IOException {
        Set<String> wantedFolders = new HashSet<>(Set.of(""));
        for (String file : sizes.keySet()) {
            String folder = TreePaths.parent(file);
            while (wantedFolders.add(folder)) folder = TreePaths.parent(folder);
        }
        Files.createDirectories(path);
        long presentBytes = 0;
        try (Stream<Path> walk = Files.walk(path)) {
            for (Path entry : walk.toList()) {
                String relative = PathNames.current().treePath(path, entry);
                if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
                        && Files.size(entry) <= sizes.getOrDefault(relative, -1L)) {
                    presentBytes += Files.size(entry);
                    entry.toFile().setExecutable(false, /* ownerOnly= */ false); // it may be left from another source

                } else if (!wantedFolders.contains(relative) || !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    Folders.deleteRecursively(entry);
                }
            }
        }
        long neededBytes = sizes.values().stream().mapToLong(Long::longValue).sum() - presentBytes;
        if (!DiskRoom.fits(path, neededBytes))
            history.makeRoom(path.toAbsolutePath().toString(), neededBytes);
        DiskRoom.require(path, neededBytes);
        for (String folder : wantedFolders)
            Files.createDirectories(PathNames.current().locate(path, folder));
    }

    public void delete() throws IOException {
        Folders.deleteRecursively(path);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
