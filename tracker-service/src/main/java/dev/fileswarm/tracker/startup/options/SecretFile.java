package dev.fileswarm.tracker.startup.options;

import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Reads a secret that the operator provides. The file's owner and mode are the operator's concern, as with a mounted Secret. */
@NullMarked
public final class SecretFile {
    private static final int MAX_BYTES = 1_024;

    private SecretFile() {}

    /** No error quotes the content. */
    public static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new SavedText(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                    .lenient()
                    .strip();
            if (text.length() <= 128 && text.matches("[A-Za-z0-9_+/-]{24,}={0,2}")) return text;
            throw StartFailure.wrong(option + " " + file
                    + " must hold 24 to 128 random letters and digits, as from: openssl rand -hex 20");
        } catch (IOException e) {
            throw StartFailure.wrong("cannot read " + option + " " + file + ": " + StartFailures.reason(e));
        }
    }
}
