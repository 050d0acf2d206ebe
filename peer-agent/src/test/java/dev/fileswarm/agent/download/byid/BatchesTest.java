package dev.fileswarm.agent.download.byid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BatchesTest {
    @Test
    void a_peer_is_asked_for_what_the_fewest_have_and_owes_little() {
        Batches<String> batches =
                new Batches<>(LongStream.generate(() -> 3 << 20).limit(6).toArray(), bound -> bound - 1);
        batches.join("author");
        batches.join("member");
        IntStream.of(0, 1, 5).forEach(file -> batches.lists("member", file, false));

        assertThat(batches.take("author")).containsExactly(5);
        assertThat(batches.take("author")).containsExactly(1);
        assertThat(batches.take("author")).isEmpty();
        assertThat(batches.take("member")).containsExactly(4);
        assertThat(batches.worthListing("member")).containsExactly(0);
    }

    @Test
    void a_file_that_a_peer_has_failed_to_deliver_goes_to_another_and_the_rest_ends_the_fetch() {
        Batches<String> batches = new Batches<>(new long[] {10, 10, 10}, _ -> 0);
        batches.join("ann");
        int[] batch = batches.take("ann");
        batches.lacks("ann", 1, 3);
        assertThat(batches.isExhausted()).isFalse();
        batches.end("ann", batch, file -> file == 0);
        batches.lists("ann", 1, true);
        assertThat(batches.isExhausted()).isTrue();

        batches.join("ben");
        assertThat(batches.isExhausted()).isFalse();
        assertThat(batches.take("ben")).containsExactly(1, 2);
    }
}
