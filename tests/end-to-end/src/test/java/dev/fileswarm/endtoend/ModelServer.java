package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** The servers that {@link ServingScenarios} run on. Each computes on one thread, and stays offline. */
enum ModelServer {
    STAND_IN("stand-in", Duration.ofSeconds(20), "JSONDecodeError"),
    LLAMA_SERVER("llama-server", Duration.ofSeconds(30), "failed to load model"),
    TRANSFORMERS("transformers", Duration.ofMinutes(2), "SafetensorError");

    private static final Path TEST_SOURCES = Fileswarm.CHECKOUT.resolve("tests/end-to-end/src/test");

    private final String tool;

    /** Suffices for a start on a busy machine. Without a startup check, a version that answers nonsense takes this long to fail. */
    final Duration startTimeout;

    /** What the server prints about a truncated file. */
    final String loadError;

    ModelServer(String tool, Duration startTimeout, String loadError) {
        this.tool = tool;
        this.startTimeout = startTimeout;
        this.loadError = loadError;
    }

    static ModelServer named(String name) {
        return Arrays.stream(values())
                .filter(server -> server.tool.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no server '" + name + "'; use one of " + Arrays.toString(values())));
    }

    String command(int port) throws IOException {
        return switch (this) {
            case STAND_IN ->
                "python3 '" + TEST_SOURCES.resolve("scripts/stand_in_server.py") + "' current/model.txt " + port;
            case LLAMA_SERVER -> installedCommand(port) + " --threads 1 --ctx-size 512 --offline";
            case TRANSFORMERS ->
                "OMP_NUM_THREADS=1 HF_HUB_OFFLINE=1 HF_HUB_DISABLE_TELEMETRY=1 HF_HUB_DISABLE_UPDATE_CHECK=1 "
                        + installedCommand(port);
        };
    }

    boolean hasStartupCheck() {
        return this == LLAMA_SERVER;
    }

    private String installedCommand(int port) throws IOException {
        return "'" + ServingTools.require(tool) + "'/bin/" + ServingGuide.command(tool, port);
    }

    /** Returns the folder that has a subfolder for each model: good, tuned, nonsense and truncated. */
    Path models() {
        return this == STAND_IN
                ? TEST_SOURCES.resolve("resources/stand-in-models")
                : ServingTools.require(tool).resolve("models");
    }

    /** Real weights are too large for a process with the tests' JVM options. */
    Fileswarm agentIn(Fileswarm home) {
        return this == STAND_IN ? home : home.asOptimizedProcess();
    }

    @Override
    public String toString() {
        return tool;
    }
}
