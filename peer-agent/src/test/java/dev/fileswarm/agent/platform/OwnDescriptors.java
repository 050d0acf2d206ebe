package dev.fileswarm.agent.platform;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The files that this process has open. Needs {@link Ability#PROCESS_DETAILS}. */
public final class OwnDescriptors {
    private OwnDescriptors() {}

    public static boolean isOpen(Path realPath) throws IOException {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    if (Files.readSymbolicLink(descriptor).equals(realPath)) return true;
                } catch (NoSuchFileException e) {
                    // It was closed meanwhile.
                }
            }
        }
        return false;
    }
}
