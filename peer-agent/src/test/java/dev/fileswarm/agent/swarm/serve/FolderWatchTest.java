package dev.fileswarm.agent.swarm.serve;

import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.WorkBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderWatchTest {
    @Test
    void theWatchContinuesAfterAnError(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("notes"), "text");
        AtomicInteger calls = new AtomicInteger();
        FolderWatch.Listener listener = new FolderWatch.Listener() {
            @Override
            public void settled(Path file) {
                if (calls.incrementAndGet() == 1) throw new StackOverflowError();
            }

            @Override
            public void deleted(Path file) {}
        };

        try (FolderWatch _ = FolderWatch.start(
                new WorkBudget(() -> 0), folder, Map::of, Duration.ofMillis(10), Duration.ofMillis(100), listener)) {
            await().until(() -> calls.get() > 1);
        }
    }
}
