package dev.fileswarm.agent.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the tracker's lists are read, and when the table is written to its file. Time moves when a test says so. */
class TableKeeperTest {
    private static final FeedEvent SOMETHING_ELSE = new FeedEvent.PeerOffline(new PeerName("carl"), Instant.EPOCH);

    @TempDir
    Path folder;

    private final AtomicBoolean failsOnce = new AtomicBoolean();
    private volatile long seconds = 1_000;
    private final Clock clock = new Clock() {
        @Override
        public long nanos() {
            return TimeUnit.SECONDS.toNanos(seconds);
        }

        @Override
        public Instant now() {
            if (failsOnce.getAndSet(false)) throw new IllegalStateException("unexpected");
            return Instant.ofEpochSecond(seconds);
        }
    };

    private FakeTracker tracker;
    private TrackerClient client;
    private TableFile file;
    private TableKeeper keeper;

    @BeforeEach
    void start() throws IOException {
        tracker = FakeTracker.start();
        client = new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())),
                TrackerProxy.DIRECT,
                CallPolicy.QUICK,
                RetryListener.NONE);
        file = new TableFile(HomeFile.TABLE.in(folder));
        keeper = new TableKeeper(client, new LiveTable(new PeerName("ben")), file, notice -> {}, clock);
        keeper.start();
        keeper.on(new FeedEvent.Opened(false, false));
        awaitReads(1);
        keeper.versionIs(1);
    }

    @AfterEach
    void end() {
        keeper.close();
        client.close();
        tracker.close();
    }

    private void minutesPass() {
        seconds += 120;
    }

    private void awaitReads(int count) {
        await().until(() ->
                tracker.requests().stream().filter("GET /api/v1/offers"::equals).count() == count);
    }

    private String writtenAsOf() {
        try {
            return file.read().map(TableFile.Seen::seenAt).orElse("never");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void hearOf(FeedEvent event) {
        minutesPass();
        keeper.on(event);
        await().until(() -> keeper.table().seenAt().equals(clock.now()));
    }

    @Test
    void what_a_killed_tracker_did_not_tell_is_read_whatever_it_tells_when_it_is_back() {
        keeper.on(new FeedEvent.Ended("killed"));
        keeper.on(new FeedEvent.Opened(true, false));
        keeper.versionIs(1);
        keeper.on(SOMETHING_ELSE);
        minutesPass();
        keeper.versionIs(2);
        awaitReads(2);
    }

    @Test
    void a_change_that_no_event_told_of_is_read_later_when_the_lists_were_just_read_for_another() {
        minutesPass();
        keeper.versionIs(2);
        awaitReads(2);
        keeper.versionIs(3);
        keeper.on(SOMETHING_ELSE);
        minutesPass();
        keeper.versionIs(3);
        awaitReads(3);
    }

    @Test
    void lists_that_could_not_be_read_are_read_again_once_a_heartbeat_was_answered() {
        tracker.away(true);
        hearOf(new FeedEvent.Resync("some were missed"));
        hearOf(new FeedEvent.MessageWaiting()); // so that the reading has failed
        int asked = tracker.requests().size();
        hearOf(new FeedEvent.MessageWaiting());
        assertThat(tracker.requests()).hasSize(asked);
        assertThat(keeper.table().current()).isFalse();

        tracker.away(false);
        keeper.versionIs(1);
        awaitReads(2);
        await().until(() -> keeper.table().current());
    }

    @Test
    void a_narrowed_stream_reads_only_the_offers_until_it_is_widened() {
        hearOf(new FeedEvent.Opened(false, true));
        awaitReads(2);
        assertThat(tracker.requests()).containsOnlyOnce("GET /api/v1/peers");

        keeper.versionIs(2); // a machine without offers has joined
        hearOf(new FeedEvent.MessageWaiting());
        hearOf(new FeedEvent.MessageWaiting());
        assertThat(tracker.requests()).filteredOn("GET /api/v1/offers"::equals).hasSize(2);

        hearOf(new FeedEvent.Opened(true, false));
        awaitReads(3);
        assertThat(tracker.requests()).filteredOn("GET /api/v1/peers"::equals).hasSize(2);
    }

    @Test
    void the_file_is_written_when_the_table_has_changed_and_at_the_end() {
        String first = clock.now().toString();
        await().until(() -> writtenAsOf().equals(first));
        hearOf(new FeedEvent.MessageWaiting());
        hearOf(new FeedEvent.MessageWaiting()); // so that all that the first led to is done
        assertThat(writtenAsOf()).isEqualTo(first);

        hearOf(SOMETHING_ELSE);
        String changed = clock.now().toString();
        await().until(() -> writtenAsOf().equals(changed));

        hearOf(new FeedEvent.MessageWaiting());
        keeper.close();
        assertThat(writtenAsOf()).isEqualTo(clock.now().toString());
    }

    @Test
    void a_deleted_home_is_not_created_again() throws IOException {
        await().until(() -> writtenAsOf().equals(clock.now().toString()));
        Files.delete(HomeFile.TABLE.in(folder));
        Files.delete(folder);

        keeper.close();

        assertThat(folder).doesNotExist();
    }

    @Test
    void the_lists_are_read_again_after_an_unexpected_error() {
        minutesPass();
        failsOnce.set(true);

        keeper.on(SOMETHING_ELSE);

        awaitReads(2);
    }
}
