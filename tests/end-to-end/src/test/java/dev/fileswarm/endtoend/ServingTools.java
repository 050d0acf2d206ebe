package dev.fileswarm.endtoend;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds what {@code .ci/model-servers} installs. */
final class ServingTools {
    private static final Path FOLDER = Path.of(System.getenv()
            .getOrDefault("FILESWARM_MODEL_SERVERS", System.getenv("HOME") + "/.cache/fileswarm-model-servers"));

    private ServingTools() {}

    /** Returns the tool's folder. Skips the test if the tool is missing, which CI counts as a failure. */
    static Path require(String tool) {
        Path prefix = FOLDER.resolve(tool);
        assumeTrue(Files.exists(prefix.resolve("installed")), "needs .ci/model-servers " + tool);
        return prefix;
    }
}
