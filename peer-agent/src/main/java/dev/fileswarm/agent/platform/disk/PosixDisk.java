package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Uses only the JDK. */
class PosixDisk implements Disk {
    static final Disk INSTANCE = new PosixDisk();

    /** PATH_MAX without the terminator. */
    private static final int MAX_PATH_BYTES = Platform.isMac() ? 1023 : 4095;

    @Override
    public NavigableMap<Long, Long> holesOf(Path file, long minBytes) {
        return new TreeMap<>();
    }

    @Override
    public boolean tryClone(Path original, Path copy) throws IOException {
        FileStore store = Files.getFileStore(original);
        if (!store.type().equals("apfs") || !store.equals(Files.getFileStore(copy.resolveSibling(".")))) return false;
        Files.copy(original, copy, StandardCopyOption.COPY_ATTRIBUTES); // the JDK clones only with this option
        return true;
    }

    @Override
    public boolean tryExchange(Path one, Path other) {
        return false;
    }

    /** The JDK's move looks first, and then renames over whatever has come since. Only a folder cannot replace a file that way. */
    @Override
    public void renameToFreeName(Path from, Path to) throws IOException {
        FileStatus moved = FileStatus.of(from, LinkOption.NOFOLLOW_LINKS);
        if (moved.kind() == FileStatus.Kind.FOLDER || !tryAddName(from, to, moved)) {
            Files.move(from, to);
            return;
        }
        // A deletion of the former name would take a save with it. The spare name is that of an unfinished download.
        Path spare = from.resolveSibling(".renamed."
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()) + ".part");
        try {
            Files.move(from, spare);
        } catch (IOException e) {
            if (e instanceof NoSuchFileException) return;
            Files.delete(to);
            throw e;
        }
        if (moved.isSameFile(FileStatus.of(spare, LinkOption.NOFOLLOW_LINKS))) Files.delete(spare);
        else moveBack(spare, from);
    }

    private static boolean tryAddName(Path from, Path to, FileStatus status) throws IOException {
        try {
            // On macOS, a hard link to a symbolic link leads to its target.
            if (status.kind() == FileStatus.Kind.LINK) Files.createSymbolicLink(to, Files.readSymbolicLink(from));
            else Files.createLink(to, from);
            return true;
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (FileSystemException | UnsupportedOperationException e) {
            return false;
        }
    }

    private void moveBack(Path save, Path to) throws IOException {
        try {
            renameToFreeName(save, to);
        } catch (FileAlreadyExistsException savedAgain) {
            Files.delete(save);
        }
    }

    @Override
    public void evict(Path file, long offset, long lengthBytes) {}

    @Override
    public void prefetch(Path file, long offset, long lengthBytes) {}

    @Override
    public long freeInodes(Path existing) {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isLocal(Path folder) {
        return false;
    }

    @Override
    public String bootId() {
        return Boot.ID;
    }

    @Override
    public int maxPathBytes() {
        return MAX_PATH_BYTES;
    }

    /** The first process starts with the machine. If it is hidden, each run of this program counts as a restart, which is the safe side. */
    private static final class Boot {
        static final String ID = ProcessHandle.of(1)
                .flatMap(first -> first.info().startInstant())
                .map(start -> "started " + start)
                .orElseGet(() -> UUID.randomUUID().toString());
    }
}
