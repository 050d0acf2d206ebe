package dev.fileswarm.agent.cli.command.download;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.service.download.Bound;
import dev.fileswarm.agent.service.download.WhyReport;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class BottlenecksTest {
    private static final ContentId CONTENT = new ContentId(Digest.of(new byte[Digest.BYTES]), ChunkLayout.standard(2));

    @Test
    void every_bottleneck_has_a_sentence_and_is_documented() throws IllegalAccessException, IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "downloads.md"));
        for (Field field : Bound.class.getFields()) {
            String kind = (String) field.get(null);
            assertThat(explain(kind, List.of(17), 1)).as(kind).contains(" ").doesNotContain("null");
            assertThat(page).contains("`" + kind + "`");
        }
    }

    @Test
    void sentences_carry_the_measurements_and_end_with_the_remedy() {
        assertThat(explain(Bound.DISK, List.of(), 0)).endsWith("data waits for it 50% of the time");
        assertThat(explain(Bound.EVERYBODY_BUSY, List.of(), 3)).startsWith("all 3 sources are saturated at 1.0 MB/s");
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
