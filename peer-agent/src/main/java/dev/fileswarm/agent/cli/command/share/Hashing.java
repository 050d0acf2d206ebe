package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.MissingPath;
import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.FileChangingException;
import dev.fileswarm.agent.content.hash.HashedFile;
import dev.fileswarm.agent.content.hash.MadeUpFileException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongFunction;

/** Hashes a file for a command. */
final class Hashing {
    private Hashing() {}

    static HashedFile hash(Path file, LongFunction<ChunkLayout> layoutOf, Output output)
            throws IOException, InterruptedException {
        requireFile(file);
        try {
            return ContentHasher.hash(
                    file.toRealPath(),
                    layoutOf,
                    (done, total) -> output.progress("hashing " + file.getFileName(), done, total));
        } catch (FileChangingException e) {
            throw new CommandFailure(
                    ErrorCode.FILE_CHANGING,
                    file + " changed while it was being read",
                    "try again when nothing is writing to it");
        } catch (MadeUpFileException e) {
            throw CommandFailure.usage(file + " is a virtual file without a fixed size", "copy it, and use the copy");
        } finally {
            output.progress("");
        }
    }

    static void requireFile(Path file) {
        if (Files.isDirectory(file)) {
            throw CommandFailure.usage(file + " is a folder", "name the files in it");
        }
        if (!Files.exists(file)) {
            throw MissingPath.failure(file, ErrorCode.NO_SUCH_FILE, "file", "check the path");
        }
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.usage(file + " is not a regular file", "copy its data to a file first");
        }
    }
}
