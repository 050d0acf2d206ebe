package dev.fileswarm.agent.content.tree.staging;

import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.files.FileAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/** Creates and opens the files of a staged tree. A file is opened for each write, so no descriptors accumulate. */
final class StagedFiles {
    /** The umask applies to both, as it does for a file that a compiler or an editor writes. */
    private static final FileAttribute<?>[] PLAIN = FileAccess.current().initialPermissions(0666);

    private static final FileAttribute<?>[] EXECUTABLE = FileAccess.current().initialPermissions(0777);

    /** A smaller file arrives in a few writes. */
    private static final long MIN_SPARSE_BYTES = 4 << 20;

    private StagedFiles() {}

    /** Opens a file for writing. One that was created before is not created again, so that its deletion is an error and no hole. */
    static SteadyFile open(Path path, TreeEntry.File file, boolean wasCreated) throws IOException {
        return wasCreated ? SteadyFile.openForWriting(path) : openOrCreate(path, file);
    }

    /** Creates the file if it is missing, and gives it its final size. Added bytes are a hole. */
    static void resize(Path path, TreeEntry.File file) throws IOException {
        try (SteadyFile opened = openOrCreate(path, file)) {
            opened.resize(file.sizeBytes());
        }
    }

    /** Call this once a file has all its bytes, and before its identity is read. */
    static void complete(Path path, TreeEntry.File file) throws IOException {
        if (file.sizeBytes() == 0) resize(path, file);
        if (file.sizeBytes() >= MIN_SPARSE_BYTES) Disk.current().makeDense(path);
    }

    private static SteadyFile openOrCreate(Path path, TreeEntry.File file) throws IOException {
        SteadyFile opened = SteadyFile.openOrCreate(path, file.isExecutable() ? EXECUTABLE : PLAIN);
        if (file.sizeBytes() >= MIN_SPARSE_BYTES) Disk.current().makeSparse(path);
        return opened;
    }
}
