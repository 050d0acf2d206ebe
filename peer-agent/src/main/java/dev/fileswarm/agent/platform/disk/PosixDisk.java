package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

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
