package dev.fileswarm.agent.platform.disk;

import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.win32.FileHandle;
import dev.fileswarm.agent.platform.win32.Win32;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Windows flushes only a handle that may write. The JDK's {@code force} ignores that refusal, and cannot open a folder. */
final class WindowsSyncer extends PosixSyncer {
    static final Syncer INSTANCE = new WindowsSyncer();

    @Override
    public void syncFile(Path file) throws IOException {
        FileAccess access = FileAccess.of(Platform.WINDOWS);
        int permissions = access.permissionsOf(file);
        access.makeWritable(file);
        try {
            WindowsDisk.INSTANCE.retryWhileOpen(() -> flush(file, LinkOption.NOFOLLOW_LINKS));
        } finally {
            access.setPermissions(file, permissions);
        }
    }

    @Override
    public void syncFolder(Path folder) {
        try {
            flush(folder);
        } catch (IOException e) {
            // Network shares cannot flush a folder.
        }
    }

    private static void flush(Path path, LinkOption... options) throws IOException {
        try (Win32 windows = new Win32();
                FileHandle open = FileHandle.open(windows, path, FileHandle.WRITE, options)) {
            windows.require(path, "FlushFileBuffers", open.value());
        }
    }

    @Override
    public Batch newBatch() {
        return new ImmediateBatch(this);
    }
}
