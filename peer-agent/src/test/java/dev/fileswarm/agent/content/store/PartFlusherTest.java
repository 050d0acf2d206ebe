package dev.fileswarm.agent.content.store;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

class PartFlusherTest {
    @Test
    void anUnexpectedErrorCountsAsAFailedFlush() {
        PartFlusher flusher = new PartFlusher("part", () -> {
            throw new InternalError("fault in a mapped file");
        });

        flusher.dirty();

        await().until(() -> !flusher.isHealthy());
        assertThatIOException().isThrownBy(flusher::requireHealthy).withMessageContaining("fault in a mapped file");
        flusher.stop();
    }
}
