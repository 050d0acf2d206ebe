package dev.fileswarm.agent.content.hash;

import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** A file was written to, cut or replaced while it was being hashed. */
public final class FileChangingException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    FileChangingException(Path file) {
        super(file.toString(), null, "it changed while it was being read; try again when nothing is writing to it");
    }
}
