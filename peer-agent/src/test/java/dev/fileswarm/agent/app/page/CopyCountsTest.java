package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.protocol.content.ContentId;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopyCountsTest {
    private final HandSetClock clock = new HandSetClock();
    private final AtomicInteger lookups = new AtomicInteger();
    private final CopyCounts counts = new CopyCounts(_ -> lookups.incrementAndGet(), clock);

    @Test
    void asks_the_tracker_for_a_bounded_number_of_contents_and_again_only_when_they_are_old() throws Exception {
        List<ContentId> contents = IntStream.rangeClosed(1, CopyCounts.MAX_LOOKUPS + 5)
                .mapToObj(size -> ContentId.parse("ab".repeat(32) + "-" + size))
                .toList();

        assertThat(counts.of(contents)).hasSize(CopyCounts.MAX_LOOKUPS);
        assertThat(counts.of(contents)).hasSameSizeAs(contents);
        assertThat(lookups).hasValue(contents.size());

        clock.advance(CopyCounts.MAX_AGE.plusSeconds(1));
        assertThat(counts.of(contents.subList(0, 1))).containsValue(contents.size() + 1);
    }
}
