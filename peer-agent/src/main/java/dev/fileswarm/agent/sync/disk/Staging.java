package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** The files that have arrived for a synced folder, by id. They lie in a hidden folder within it, so that placing one copies nothing. */
@NullMarked
public record Staging(Path root) {
    /** Creates the folder. Its files are named by their ids once they are whole and verified. */
    public Path create() throws IOException {
        if (!Files.isDirectory(folder(), LinkOption.NOFOLLOW_LINKS)) {
            try {
                Files.createDirectory(folder(), FileAccess.current().stagingFolder(folder()));
            } catch (FileAlreadyExistsException e) {
                if (!Files.isDirectory(folder(), LinkOption.NOFOLLOW_LINKS)) throw e;
            }
        }
        return folder();
    }

    public Path folder() {
        return root.resolve(OwnFiles.SYNC_PREFIX + ".incoming");
    }

    public Path fileOf(ContentId content) {
        return folder().resolve(content.toString());
    }

    /** A new path for a file that is being written. */
    public Path newDraft() {
        return folder().resolve("draft-"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
    }

    public boolean has(ContentId content) {
        return content.sizeBytes() == 0 || fileOf(content).toFile().length() == content.sizeBytes();
    }

    public void delete() throws IOException {
        Folders.deleteRecursively(folder());
    }
}
