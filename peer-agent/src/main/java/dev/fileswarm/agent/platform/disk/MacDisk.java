package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.platform.libc.LibSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Also exchanges files, and renames without replacing, with {@code renamex_np(2)}. */
final class MacDisk extends PosixDisk {
    static final Disk INSTANCE = new MacDisk(new LibSystem.Linked(), MacDisk::isOnApfs);

    /** From sys/stdio.h. */
    private static final int RENAME_SWAP = 0x2;

    private static final int RENAME_EXCL = 0x4;

    private final LibSystem system;
    private final Predicate<Path> isOnApfs;

    MacDisk(LibSystem system, Predicate<Path> isOnApfs) {
        this.system = system;
        this.isOnApfs = isOnApfs;
    }

    /** Only APFS is trusted with the flag. A driver that ignored it would rename over the other file, and so destroy that. */
    @Override
    public boolean tryExchange(Path one, Path other) {
        return isOnApfs.test(one) && (int) system.call("renamex_np", one, other, RENAME_SWAP) == 0;
    }

    @Override
    public void renameToFreeName(Path from, Path to) throws IOException {
        if (!isOnApfs.test(from) || (int) system.call("renamex_np", from, to, RENAME_EXCL) != 0)
            super.renameToFreeName(from, to);
    }

    private static boolean isOnApfs(Path path) {
        try {
            return Files.getFileStore(path.resolveSibling(".")).type().equals("apfs");
        } catch (IOException e) {
            return false;
        }
    }
}
