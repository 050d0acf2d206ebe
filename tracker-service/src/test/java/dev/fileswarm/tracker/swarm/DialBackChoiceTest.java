package dev.fileswarm.tracker.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.swarm.DialBackChoice.Candidate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DialBackChoiceTest {
    private static final Candidate LAPTOP = new Candidate(new PeerName("laptop"), true, true);
    private static final Candidate SERVER = new Candidate(new PeerName("rack"), false, true);
    private static final Candidate PARTIAL = new Candidate(new PeerName("partial"), false, false);
    private static final List<Candidate> ALL = List.of(LAPTOP, SERVER, PARTIAL);

    private Instant now = Instant.EPOCH;
    private final DialBackChoice choice = new DialBackChoice(now);

    @Test
    void a_closed_holder_is_asked_once_while_the_download_progresses() {
        assertThat(choose(ALL, 0)).containsExactly(LAPTOP.name());
        now = now.plus(DialBackChoice.STALL);
        assertThat(choose(ALL, 1)).isEmpty();
    }

    @Test
    void a_stall_repeats_the_request_and_includes_open_complete_holders() {
        choose(ALL, 3);
        now = now.plus(DialBackChoice.STALL);
        assertThat(choose(ALL, 3)).containsExactly(LAPTOP.name(), SERVER.name());
        assertThat(choose(ALL, 3)).isEmpty();
    }

    @Test
    void a_sample_of_a_large_open_swarm_is_no_stall() {
        now = now.plus(DialBackChoice.STALL);
        assertThat(choice.choose(List.of(SERVER), false, OptionalInt.empty(), now))
                .isEmpty();
    }

    @Test
    void a_closed_downloader_is_dialled_only_if_no_holder_is_open() {
        assertThat(choice.choose(ALL, true, OptionalInt.of(0), now)).isEmpty();
        assertThat(choice.choose(List.of(LAPTOP), true, OptionalInt.of(0), now)).containsExactly(LAPTOP.name());
    }

    @Test
    void few_of_many_closed_holders_are_asked_and_a_complete_one_first() {
        List<Candidate> many = IntStream.range(0, 40)
                .mapToObj(i -> new Candidate(new PeerName("host" + i), true, i == 39))
                .toList();
        List<PeerName> asked = new ArrayList<>(choose(many, 0));
        assertThat(asked).hasSize(DialBackChoice.MAX_AT_ONCE).startsWith(new PeerName("host39"));

        for (int poll = 0; poll < 10; poll++) asked.addAll(choose(many, 0));
        assertThat(asked).hasSize(DialBackChoice.MAX_WITHOUT_STALL).doesNotHaveDuplicates();
    }

    private List<PeerName> choose(List<Candidate> holders, int held) {
        return choice.choose(holders, false, OptionalInt.of(held), now);
    }
}
