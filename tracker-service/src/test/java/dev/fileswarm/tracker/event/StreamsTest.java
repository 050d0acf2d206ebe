package dev.fileswarm.tracker.event;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.CallerSession;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.problem.ProblemException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamsTest {
    private static final CallerSession OWN = new CallerSession("own");

    private final FeedSettings one = new FeedSettings(Duration.ofMinutes(1), 1, Duration.ofSeconds(1), 1, 1);
    private final Streams streams = new Streams(one, null, new SimpleMeterRegistry());

    @Test
    void a_full_tracker_takes_whoever_comes_back_for_a_stream_that_it_still_has() {
        streams.refuseTooMany(OWN);
        streams.add(new EventStream(
                new PeerInfo(
                        new PeerName("ann"),
                        null,
                        true,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        List.of(),
                        null,
                        List.of(),
                        false,
                        null,
                        false,
                        List.of()),
                OWN,
                Set.of(),
                Watchlist.EMPTY,
                1));
        assertThatCode(() -> streams.refuseTooMany(OWN)).doesNotThrowAnyException();
        assertThatThrownBy(() -> streams.refuseTooMany(new CallerSession("another")))
                .isInstanceOf(ProblemException.class);
    }
}
