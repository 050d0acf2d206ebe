package dev.fileswarm.agent.platform.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Looks into the page cache without loading anything. */
public final class CachedPages {
    private static final int MIB = 1 << 20;

    private CachedPages() {}

    /** How many whole mebibytes of a file are cached. */
    public static int mebibytesOf(Path path) throws IOException {
        try (Arena arena = Arena.ofConfined();
                FileChannel file = FileChannel.open(path)) {
            int cached = 0;
            for (long offset = 0; offset + MIB <= file.size(); offset += MIB) {
                if (file.map(FileChannel.MapMode.READ_ONLY, offset, MIB, arena).isLoaded()) cached++;
            }
            return cached;
        }
    }
}
