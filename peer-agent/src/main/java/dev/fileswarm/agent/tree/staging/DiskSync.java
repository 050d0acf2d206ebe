package dev.fileswarm.agent.tree.staging;

import dev.fileswarm.agent.hash.ParallelTasks;
import dev.fileswarm.agent.store.PlainFiles;
import dev.fileswarm.agent.tree.BodyRange;
import dev.fileswarm.agent.tree.PathFilter;
import dev.fileswarm.agent.tree.TreeEntry;
import dev.fileswarm.agent.tree.TreeIndex;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CancellationException;

/** Makes the files of a tree durable: with one {@code syncfs} on Linux, and elsewhere with parallel {@code fsync}s. */
public final class DiskSync {
    /** Up to this many entries are synced one by one, which does not wait for the writes of other programs. */
    private static final int FEW_ENTRIES = 32;

    private DiskSync() {}

    public static void sync(Path root, TreeIndex index, PathFilter filter) throws IOException {
        boolean isLinux = "Linux".equals(System.getProperty("os.name"));
        if (isLinux && index.entryCount() > FEW_ENTRIES && Libc.syncfs(root)) return;
        // This also runs after a failed syncfs, whose error may be about another program's file.
        Iterator<TreeEntry> entries = filter.entriesOf(index).iterator();
        try {
            ParallelTasks.<TreeEntry>run("fsync", () -> entries.hasNext() ? entries.next() : null, () -> entry -> {
                Path path = BodyRange.locate(index, root, entry);
                switch (entry) {
                    case TreeEntry.File _ -> StagedFiles.sync(path);
                    case TreeEntry.Folder _ -> PlainFiles.forceFolder(path);
                    case TreeEntry.Link _ -> {} // synced with its folder
                }
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (CancellationException) new CancellationException("interrupted").initCause(e);
        }
        if (!index.isSingleFile()) PlainFiles.forceFolder(root);
    }

    /** Linked on first use. Opens with {@code opendir}, since {@code open} is variadic and its flags vary by processor. */
    @SuppressWarnings("restricted")
    private static final class Libc {
        private static final MethodHandle OPENDIR = link("opendir", ValueLayout.ADDRESS, ValueLayout.ADDRESS);
        private static final MethodHandle DIRFD = link("dirfd", ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
        private static final MethodHandle CLOSEDIR = link("closedir", ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
        private static final MethodHandle SYNCFS = link("syncfs", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);

        private static MethodHandle link(String name, ValueLayout result, ValueLayout argument) {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(
                    linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, argument));
        }

        /** Returns whether the file system of the folder was synced. */
        static boolean syncfs(Path folder) {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment stream = (MemorySegment) OPENDIR.invokeExact(arena.allocateFrom(folder.toString()));
                if (stream.address() == 0) return false;
                int status = (int) SYNCFS.invokeExact((int) DIRFD.invokeExact(stream));
                return (int) CLOSEDIR.invokeExact(stream) == 0 && status == 0;
            } catch (Throwable e) {
                throw new IllegalStateException("syncfs(2) could not be called", e);
            }
        }
    }
}
