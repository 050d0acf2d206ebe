package dev.fileswarm.agent.content.hash;

import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** A file has other bytes than its size says, since the system makes them up when it is read: those of /proc and /sys. */
public final class MadeUpFileException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    MadeUpFileException(Path file) {
        super(file.toString(), null, "it is a virtual file without a fixed size; copy it, and use the copy");
    }
}
