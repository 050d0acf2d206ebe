package dev.fileswarm.agent.tracker.presence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.peer.transport.tcp.ClosedPort;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventFeedTest {
    private static final CallPolicy ONE_TRY =
            new CallPolicy(1, Duration.ZERO, Duration.ZERO, Duration.ofMinutes(1), Duration.ofMinutes(1));

    private FakeTracker fake;
    private TrackerClient client;
    private EventFeed feed;
    private final BlockingQueue<FeedEvent> heard = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        fake = FakeTracker.start();
        client = client(fake.url());
    }

    @AfterEach
    void stop() {
        if (feed != null) feed.close();
        client.close();
        fake.close();
    }

    @Test
    void events_come_as_they_happen() throws Exception {
        begin();
        assertThat(next()).isEqualTo(new FeedEvent.Opened(false, false));

        fake.emitOnline("bob");
        fake.people.emit("peer-offline", Map.of("name", "bob", "lastSeenAt", "2026-01-01T00:00:00Z"));
        fake.people.emitOutsideContract("something-new", Map.of());
        fake.emitIntroduction("eve");
        assertThat(next())
                .isInstanceOfSatisfying(
                        FeedEvent.PeerOnline.class,
                        came -> assertThat(came.peer().name()).isEqualTo(new PeerName("bob")));
        assertThat(next()).isInstanceOf(FeedEvent.PeerOffline.class);
        assertThat(next()).isInstanceOf(FeedEvent.Introduced.class);
    }

    @Test
    void every_listener_hears_an_event_even_if_an_earlier_one_fails() throws Exception {
        begin();
        assertThat(next()).isInstanceOf(FeedEvent.Opened.class);
        BlockingQueue<FeedEvent> heardLast = new LinkedBlockingQueue<>();
        feed.listen(_ -> {
            throw new IllegalStateException("a listener's bug");
        });
        feed.listen(heardLast::add);

        fake.emitOnline("bob");

        assertThat(heardLast.poll(20, TimeUnit.SECONDS))
                .isInstanceOf(FeedEvent.PeerOnline.class)
                .isEqualTo(next());
    }

    @Test
    void a_broken_stream_is_resumed_after_the_last_event_that_came() throws Exception {
        begin();
        next();
        fake.emitOnline("bob");
        next();
        fake.people.breakStreams();
        fake.emitOnline("carol");

        assertThat(next()).isInstanceOf(FeedEvent.Ended.class);
        assertThat(next()).isEqualTo(new FeedEvent.Opened(true, false));
        assertThat(next())
                .isInstanceOfSatisfying(
                        FeedEvent.PeerOnline.class,
                        came -> assertThat(came.peer().name()).isEqualTo(new PeerName("carol")));
        assertThat(fake.people.cursors()).containsExactly("-", "c-1");
    }

    @Test
    void a_stream_with_all_presence_is_reopened_once_that_is_no_longer_needed() throws Exception {
        begin();
        next();
        feed.needAllPresence(true);
        fake.people.breakStreams();
        assertThat(next()).isInstanceOf(FeedEvent.Ended.class);
        assertThat(next()).isInstanceOf(FeedEvent.Opened.class);

        feed.needAllPresence(false);
        assertThat(next()).isInstanceOf(FeedEvent.Ended.class);
        assertThat(next()).isInstanceOf(FeedEvent.Opened.class);
    }

    @Test
    void a_cursor_that_is_too_old_is_told_as_events_missed() throws Exception {
        begin();
        next();
        fake.people.forgetEvents();
        fake.people.breakStreams();
        assertThat(next()).isInstanceOf(FeedEvent.Ended.class);
        assertThat(next()).isEqualTo(new FeedEvent.Opened(true, false));
        assertThat(next()).isEqualTo(new FeedEvent.Resync("too old"));
    }

    @Test
    void the_next_address_is_asked_where_one_does_not_answer() throws Exception {
        client.close();
        try (ClosedPort closed = new ClosedPort()) {
            client = client(closed.url(), fake.url());
            begin();
            assertThat(next()).isInstanceOf(FeedEvent.Ended.class);
            assertThat(next()).isEqualTo(new FeedEvent.Opened(false, false));
        }
    }

    @Test
    void an_event_that_cannot_be_read_means_that_events_were_missed() throws Exception {
        begin();
        next();
        fake.people.emitOutsideContract("peer-online", Map.of("name", "not a name"));
        assertThat(next()).isInstanceOf(FeedEvent.Resync.class);
    }

    @Test
    void pauses_grow_after_three_quick_tries_of_each_address() {
        FeedPauses pauses = new FeedPauses(RandomGenerator.of("L64X128MixRandom"), 2);
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 6; i++) waits.add(pauses.failedMillis());
        assertThat(waits).containsExactly(0L, 500L, 0L, 500L, 0L, 500L);
        for (int i = 0; i < 40; i++) waits.add(pauses.failedMillis());
        assertThat(waits.getLast()).isBetween(FeedPauses.LONGEST_MILLIS / 2, FeedPauses.LONGEST_MILLIS);
        pauses.opened();
        assertThat(pauses.failedMillis()).isZero();
    }

    @Test
    void a_watch_reopens_the_stream_and_is_woken_only_by_its_artifact() throws Exception {
        begin();
        next();
        try (RolloutWatches.Handle watch = feed.watches().watch(new PeerName("Anna"), new ArtifactName("model"))) {
            assertThat(next()).isInstanceOf(FeedEvent.Ended.class);
            assertThat(next()).isInstanceOf(FeedEvent.Opened.class);

            fake.people.emit("archives", Map.of("owner", "anna", "name", "other"));
            next();
            assertThat(watch.await(Duration.ZERO)).isFalse();
            fake.people.emit("archives", Map.of("owner", "anna", "name", "model"));
            assertThat(watch.await(Duration.ofSeconds(20))).isTrue();
            assertThat(watch.isStreaming()).isTrue();
        }
    }

    private void begin() throws IOException {
        TestSigner signer = TestSigner.fresh();
        SignOn signOn = new SignOn(client, signer, null);
        client.useToken(signOn.register(new PeerName("anna"), SignOn.ListenPorts.NONE, null)
                .token());
        feed = EventFeed.start(client);
        feed.listen(heard::add);
        feed.wake();
    }

    private FeedEvent next() throws InterruptedException {
        FeedEvent event = heard.poll(20, TimeUnit.SECONDS);
        assertThat(event).as("an event").isNotNull();
        return event;
    }

    private static TrackerClient client(String... urls) {
        List<TrackerAddress> addresses =
                List.of(urls).stream().map(TrackerAddress::parse).toList();
        return new TrackerClient(addresses, TrackerProxy.DIRECT, ONE_TRY, RetryListener.NONE);
    }
}
