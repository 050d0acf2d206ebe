package dev.fileswarm.agent.cli.demo;

import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** One machine's copy of the folder that the demo syncs. */
@NullMarked
record DemoPaper(AgentService agent, Path folder) {
    static final String NAME = "paper";
    static final String FILE = "draft.md";

    private static final Duration ARRIVAL_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    void sync(PushTarget target, List<String> writers) throws IOException, InterruptedException, AgentException {
        SyncRequest request = new SyncRequest(folder.toString(), target, writers, List.of(), /* keepsBoth= */ false);
        agent.trees().sync(request, _ -> {});
    }

    void append(String line) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve(FILE), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Saves a further line, and returns the seconds until the other copy has the same bytes. */
    double saveFor(DemoPaper other, String line) throws IOException, InterruptedException, DemoFailure {
        long startNanos = System.nanoTime();
        append(line);
        while (!isIdenticalTo(other)) {
            if (System.nanoTime() - startNanos > ARRIVAL_TIMEOUT.toNanos())
                throw new DemoFailure("the saved " + FILE + " has not arrived in " + other.folder);
            Thread.sleep(POLL_INTERVAL);
        }
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private boolean isIdenticalTo(DemoPaper other) {
        try {
            return Files.mismatch(folder.resolve(FILE), other.folder.resolve(FILE)) < 0;
        } catch (IOException e) {
            return false; // it is being replaced
        }
    }
}
