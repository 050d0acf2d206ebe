package dev.fileswarm.agent.platform.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the space that is allocated to a path. Java has no API for {@code st_blocks}, so this runs POSIX {@code du}. */
final class DiskUsage {
    private static final Pattern KIBIBYTES = Pattern.compile("[0-9]{1,15}");

    private DiskUsage() {}

    /** Returns the bytes allocated to a file, or to a folder and its contents; 0 if that cannot be measured. */
    static long allocatedBytes(Path path) {
        ProcessBuilder du =
                new ProcessBuilder("du", "-sk", path.toAbsolutePath().toString());
        try (InputStream out =
                du.redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream()) {
            Matcher number = KIBIBYTES.matcher(new String(out.readAllBytes(), StandardCharsets.US_ASCII));
            return number.lookingAt() ? Long.parseLong(number.group()) * 1024 : 0;
        } catch (IOException e) {
            return 0;
        }
    }
}
