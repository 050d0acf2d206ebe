package dev.fileswarm.agent.cli.home;

import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Reads the text files of a home that people edit. */
@NullMarked
final class TextFiles {
    private TextFiles() {}

    /** Throws as {@link SavedText#decode}. */
    static String read(Path file) throws IOException {
        return SavedText.decode(Files.readAllBytes(file));
    }
}
