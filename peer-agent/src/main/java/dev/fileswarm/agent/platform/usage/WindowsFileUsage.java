package dev.fileswarm.agent.platform.usage;

import dev.fileswarm.agent.platform.win32.FileHandle;
import dev.fileswarm.agent.platform.win32.Retries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Opens each file in a way that Windows refuses if the file is in use. That sees every account's programs, those on other machines that
 * use a shared folder, and this process too. A writable mapping counts as a writer.
 */
final class WindowsFileUsage implements FileUsage {
    /** For all files together, so that many open documents delay an update only once. */
    private final Retries retries = new Retries();

    @Override
    public Answer isOpenForWriting(Path file) {
        return Answer.of(FileHandle.conflicts(file, FileHandle.READ, /* allowsWriters= */ false));
    }

    /** A running program can be opened for deletion, but neither deleted nor replaced. Only opening it for writing shows that. */
    @Override
    public boolean blocksRename(Path file) {
        while (FileHandle.conflicts(file, FileHandle.DELETE, /* allowsWriters= */ true)
                || FileHandle.conflicts(file, FileHandle.WRITE, /* allowsWriters= */ true)) {
            if (!retries.pause()) return true;
        }
        return false;
    }

    @Override
    public Answer isMappedForWriting(Path file) {
        return isOpenForWriting(file) == Answer.YES ? Answer.UNKNOWN : Answer.NO;
    }

    @Override
    public boolean hasMappingOf(long inode) {
        return false;
    }

    @Override
    public FolderUse useOf(Path folder) {
        return Files.exists(folder) ? FolderUse.unknown("Windows does not list the users of a folder") : FolderUse.NONE;
    }

    @Override
    public Optional<String> problem() {
        return Optional.empty();
    }
}
