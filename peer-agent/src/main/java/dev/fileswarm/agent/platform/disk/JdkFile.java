package dev.fileswarm.agent.platform.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/** For systems on which an open file blocks nothing. */
final class JdkFile extends RandomAccessFile implements SeekableFile {
    JdkFile(Path file, boolean isWritable) throws IOException {
        super(file.toFile(), isWritable ? "rw" : "r");
    }

    @Override
    public void sync() throws IOException {
        getFD().sync();
    }
}
