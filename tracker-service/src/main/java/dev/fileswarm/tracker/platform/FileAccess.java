package dev.fileswarm.tracker.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/** Sets and reads who may use a file or folder. */
public interface FileAccess {
    static FileAccess current() {
        return of(Platform.current());
    }

    static FileAccess of(Platform platform) {
        return switch (platform) {
            case LINUX, POSIX -> new PosixFileAccess();
            case WINDOWS -> new WindowsFileAccess();
        };
    }

    /** Creates a file with this attribute for its owner alone, from its first moment. */
    FileAttribute<?> privateFile();

    /** Like {@link #privateFile}, for a folder. */
    FileAttribute<?> privateFolder();

    void makeFolderPrivate(Path folder) throws IOException;

    /** Whether accounts other than the owner can write to it. */
    boolean isWritableByOthers(Path path) throws IOException;

    /** Whether the folder's group has all rights and passes to new files, while the remaining accounts cannot write. */
    boolean isGroupFolder(Path folder) throws IOException;

    /** Whether the owner's executable bit is set. The caller's account does not matter. */
    boolean isExecutable(Path file) throws IOException;

    /** Call it after creating a private file or folder. An access control list also gets its folder's entries at first. */
    default void keepPrivate(Path path) throws IOException {}

    /** The advice for a folder that others can write to. */
    default String howToMakePrivate() {
        return "run chmod 700 on it";
    }
}
