package dev.fileswarm.agent.cli.command.download;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.lang.reflect.Field;
import java.util.List;
import org.junit.jupiter.api.Test;

class BottlenecksTest {
    private static final ContentId CONTENT = new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(2));

    @Test
    void every_bottleneck_has_a_sentence() throws IllegalAccessException {
        for (Field field : Bound.class.getFields()) {
            String kind = (String) field.get(null);
            assertThat(explain(kind, List.of(17), 1)).as(kind).contains(" ").doesNotContain("null");
        }
    }

    @Test
    void a_pipe_gets_the_plain_sentence_as_a_note() {
        Bound disk = new Bound(Bound.DISK, List.of(), List.of(), 0, 0L, 0L, 40.0, 0.0, null);
        WhyReport report = new WhyReport("a.iso", "/in", CONTENT.toString(), "running", 1, 2, 0, List.of(disk), null);

        assertThat(Bottlenecks.notesForPipe(report))
                .extracting(Advice::text)
                .containsExactly("the disk is too slow: data waits for it 40% of the time");
    }

    @Test
    void sentences_carry_the_measurements_and_end_with_the_remedy() {
        assertThat(explain(Bound.LOSS, List.of(), 0)).isEqualTo("50% packet loss from bob (round trip 50 ms)");
        assertThat(explain(Bound.YOUR_LIMIT, List.of(), 0))
                .contains("is 2.0 MB/s (using 1.0 MB/s)")
                .endsWith(": fileswarm limit --down off");
        assertThat(explain(Bound.PAUSED, List.of(), 0)).endsWith(": fileswarm resume " + CONTENT.shortForm());
        assertThat(explain(Bound.NO_HOLDER, List.of(1, 2, 3, 4, 5, 6), 20))
                .isEqualTo(
                        "no connected machine has chunks 1, 2, 3, 4, 5 and 15 more; start the agent on a machine that has a complete copy");
    }

    private static String explain(String kind, List<Integer> chunks, int count) {
        Bound bound = new Bound(kind, List.of("bob"), chunks, count, 1_000_000L, 2_000_000L, 50.0, 0.05, "a reason");
        return Bottlenecks.of(
                        new WhyReport("a.iso", "/in", CONTENT.toString(), "running", 1, 2, 0, List.of(bound), null))
                .getFirst()
                .text();
    }
}
