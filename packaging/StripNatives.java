import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes the native libraries for other platforms from the jars in a folder: {@code StripNatives PLATFORM FOLDER RUNTIME_LIB}.
 * Copies zstd's library for PLATFORM to the runtime, from where it loads without a temporary file. Changes nothing on a platform
 * that it does not know.
 */
final class StripNatives {
    private static final Pattern NATIVE_LIBRARY = Pattern.compile(".*\\.(so|dll|dylib|jnilib|a)");

    private StripNatives() {}

    public static void main(String[] args) throws IOException {
        // Each library spells the platform's folder in its own way.
        String architecture = switch (args[0]) {
            case "linux-x86_64" -> "amd64|x86[-_]64";
            case "linux-aarch64" -> "aarch64|arm64";
            default -> "";
        };
        if (architecture.isEmpty()) return;
        Pattern ours = Pattern.compile(".*/linux[-/](" + architecture + ")/.*");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(args[1]), "*.jar")) {
            for (Path jar : jars) strip(jar, ours, Path.of(args[2]));
        }
    }

    private static void strip(Path jar, Pattern ours, Path runtimeLib) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                String name = entry.getFileName().toString();
                if (isForeign(entry, ours)) Files.delete(entry);
                else if (name.startsWith("libzstd-jni")) Files.copy(entry, runtimeLib.resolve(name));
            }
        }
    }

    private static boolean isForeign(Path entry, Pattern ours) {
        String name = entry.toString().toLowerCase(Locale.ROOT);
        return NATIVE_LIBRARY.matcher(name).matches() && !ours.matcher(name).matches();
    }
}
