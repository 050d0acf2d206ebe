package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.platform.win32.Dlls;
import dev.fileswarm.agent.platform.win32.FileHandle;
import dev.fileswarm.agent.platform.win32.Win32;
import dev.fileswarm.protocol.rollout.State;
import java.io.IOException;
import java.nio.file.Path;

/** Windows locks no folders. An event that is named after the folder's id exists for as long as a process has it open. */
record WindowsFolderLock(State state, long event) implements FolderLock {
    static final FolderLock UNAVAILABLE = new WindowsFolderLock(State.UNAVAILABLE, 0);

    static FolderLock tryLock(Path folder) {
        try (Win32 windows = new Win32()) {
            FileStatus status = FileStatus.of(folder);
            String name = "Global\\fileswarm-folder-" + status.device() + "-"
                    + status.identity().inode();
            long event = status.kind() == FileStatus.Kind.FOLDER ? windows.call("CreateEventW", 0, 0, 0, name) : 0;
            if (event == 0) return UNAVAILABLE;
            if (windows.lastError() != Win32.ERROR_ALREADY_EXISTS) return new WindowsFolderLock(State.HELD, event);
            windows.call("CloseHandle", event);
            return new WindowsFolderLock(State.BUSY, 0);
        } catch (IOException e) {
            return UNAVAILABLE;
        }
    }

    @Override
    public void close() {
        if (state == State.HELD) new FileHandle(Dlls.SYSTEM, event).close();
    }
}
