package dev.fileswarm.tracker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RememberedTest {
    private static final PeerName ANN = new PeerName("ann");
    private static final PeerName BEN = new PeerName("ben");

    private final AtomicLong nanos = new AtomicLong();
    private final PeerMemory memory = new PeerMemory(nanos::get);
    private final Map<PeerName, String> store = new HashMap<>(Map.of(ANN, "one", BEN, "one"));
    private final List<List<PeerName>> asked = new ArrayList<>();
    private Runnable meanwhile = () -> {};

    private final Remembered<PeerName, String> remembered =
            memory.remember((name, value) -> name, value -> !value.equals("gone"), this::answers);

    private List<String> answers(List<PeerName> names) {
        asked.add(List.copyOf(names));
        List<String> answers = names.stream().map(store::get).toList();
        meanwhile.run();
        return answers;
    }

    @BeforeEach
    void later() {
        nanos.addAndGet(1_000_000);
    }

    @Test
    void the_store_is_asked_once_until_the_peer_has_changed() {
        assertThat(remembered.recall(ANN)).isEqualTo("one");
        store.put(ANN, "two");
        assertThat(remembered.recall(ANN)).isEqualTo("one");
        memory.changed(BEN);
        assertThat(remembered.recall(ANN)).isEqualTo("one");
        memory.changed(ANN);
        later();
        assertThat(remembered.recall(ANN)).isEqualTo("two");
        assertThat(asked).hasSize(2);
    }

    @Test
    void what_was_asked_before_a_change_and_answered_after_it_is_not_remembered() {
        meanwhile = () -> {
            later();
            store.put(ANN, "two");
            memory.changed(ANN);
        };
        assertThat(remembered.recall(ANN)).isEqualTo("one");
        meanwhile = () -> {};
        later();
        assertThat(remembered.recall(ANN)).isEqualTo("two");
    }

    @Test
    void nothing_is_believed_for_long_where_nobody_tells_of_a_change() {
        remembered.recall(ANN);
        store.put(ANN, "two");
        nanos.addAndGet(PeerMemory.BELIEVED.toNanos() - 1);
        assertThat(remembered.recall(ANN)).isEqualTo("one");
        nanos.addAndGet(1);
        assertThat(remembered.recall(ANN)).isEqualTo("two");
    }

    @Test
    void nothing_is_believed_when_changes_were_missed() {
        remembered.recall(ANN);
        store.put(ANN, "two");
        memory.missed();
        later();
        assertThat(remembered.recall(ANN)).isEqualTo("two");
    }

    @Test
    void who_comes_with_each_heartbeat_is_looked_up_in_between_together_with_others_and_never_waits() {
        remembered.recall(ANN);
        remembered.recall(BEN);
        asked.clear();
        for (int beat = 0; beat < 6; beat++) {
            store.put(ANN, "beat " + beat);
            refreshFor(Duration.ofSeconds(10));
            assertThat(remembered.recall(ANN)).isEqualTo("beat " + beat);
            assertThat(remembered.recall(BEN)).isEqualTo("one");
        }
        assertThat(asked).hasSize(15).allMatch(names -> names.size() == 2);
    }

    @Test
    void who_has_not_come_for_a_lease_is_looked_up_no_more() {
        remembered.recall(ANN);
        refreshFor(Presence.LEASE);
        asked.clear();
        refreshFor(Presence.LEASE);
        assertThat(asked).isEmpty();
    }

    private void refreshFor(Duration time) {
        for (int second = 0; second < time.toSeconds(); second++) {
            nanos.addAndGet(1_000_000_000);
            memory.refresh();
        }
    }

    @Test
    void what_may_end_at_any_moment_is_asked_each_time_and_several_in_one_question() {
        store.put(ANN, "gone");
        for (int i = 0; i < 2; i++)
            assertThat(remembered.recallAll(List.of(ANN, BEN))).isEqualTo(Map.of(ANN, "gone", BEN, "one"));
        assertThat(asked).containsExactly(List.of(ANN, BEN), List.of(ANN));
    }

    @Test
    void a_fresh_look_is_what_is_remembered_from_then_on() {
        remembered.recall(ANN);
        store.put(ANN, "gone");
        assertThat(remembered.ask(ANN)).isEqualTo("gone");
        store.put(ANN, "three");
        assertThat(remembered.recall(ANN)).isEqualTo("three");
    }
}
