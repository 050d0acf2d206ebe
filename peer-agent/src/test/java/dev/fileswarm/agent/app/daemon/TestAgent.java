package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.bucket.archive.BucketSettings;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.folder.served.CacheBudget;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.offer.SessionKeeper;
import dev.fileswarm.agent.peer.transfer.Compression;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** An agent in this process, on loopback, with all of its notices and lines. */
public final class TestAgent implements AutoCloseable {
    /** Small, so that small files exceed it. */
    static final long STREAM_CACHE_BYTES = 4 << 20;

    private static final CallPolicy QUICK =
            new CallPolicy(3, Duration.ofMillis(20), Duration.ZERO, Duration.ofSeconds(5), Duration.ofSeconds(10));
    private static final Duration LONGEST = Duration.ofSeconds(20);

    /** Above the timers of 10 and 15 s that some conditions follow, and below the poll of 30 s, which would hide a lost event. */
    private static final Duration CONDITION_TIMEOUT = Duration.ofSeconds(28);

    public final List<String> lines = new CopyOnWriteArrayList<>();

    /** Runs on the thread that writes a line. */
    public volatile Consumer<String> onLine = lines::add;

    public final Agent agent;
    private final TrackerClient tracker;

    private TestAgent(Path home, String name, String trackerUrl, long pushCacheBytes, DiskRoom room, Clock clock)
            throws Exception {
        Files.createDirectories(home);
        this.tracker = new TrackerClient(
                List.of(TrackerAddress.parse(trackerUrl)), TrackerProxy.DIRECT, QUICK, RetryListener.NONE);
        AgentSettings settings = new AgentSettings(
                new PeerName(name),
                home,
                Map.of(),
                List::of,
                Optional.of(InetAddress.getLoopbackAddress()),
                PortSettings.ANY_FREE,
                PortSettings.ANY_FREE,
                Optional.empty(),
                Limits.NONE,
                Compression.AUTO,
                List.of(),
                FolderSettings.DEFAULT,
                room,
                pushCacheBytes,
                HistorySize.DEFAULT,
                new BucketSettings(
                        Map.of("AWS_EC2_METADATA_DISABLED", "true", "AWS_ENDPOINT_URL", "http://127.0.0.1:1"),
                        BucketSettings.MIN_CACHE_BYTES),
                STREAM_CACHE_BYTES,
                "test");
        this.agent =
                Agent.start(settings, tracker, new NoKeeper(), new AgentLog(line -> onLine.accept(line.text())), clock);
        agent.awaitOnline(LONGEST);
    }

    public static TestAgent start(Path home, String name, String trackerUrl) throws Exception {
        return start(home, name, trackerUrl, CacheBudget.DEFAULT_BYTES, DiskRoom.withoutReserve(), Clock.system());
    }

    static TestAgent start(Path home, String name, String trackerUrl, long pushCacheBytes, DiskRoom room, Clock clock)
            throws Exception {
        return new TestAgent(home, name, trackerUrl, pushCacheBytes, room, clock);
    }

    public PeopleService people() {
        return agent.people();
    }

    public List<Notice> unread() throws Exception {
        return people().unread().stream().map(NoticeEntry::notice).toList();
    }

    /** Waits for a notice of a kind. */
    public <N extends Notice> N await(Class<N> kind) throws Exception {
        return await(kind, notice -> true);
    }

    public <N extends Notice> N await(Class<N> kind, Predicate<N> isMeant) throws Exception {
        try {
            until(kind.getSimpleName(), () -> find(kind, isMeant).isPresent());
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("no " + kind.getSimpleName() + " among " + unread(), e);
        }
        return find(kind, isMeant).orElseThrow();
    }

    private <N extends Notice> Optional<N> find(Class<N> kind, Predicate<N> isMeant) throws Exception {
        return unread().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(isMeant)
                .findFirst();
    }

    public static void until(String what, Callable<Boolean> condition) {
        Awaitility.await(what).atMost(CONDITION_TIMEOUT).until(condition);
    }

    public void readAll() throws Exception {
        people().markRead(people().unread().stream().map(NoticeEntry::number).toList());
    }

    @Override
    public void close() {
        agent.close();
        tracker.close();
    }

    private record NoKeeper() implements SessionKeeper {
        @Override
        public Optional<String> credential() {
            return Optional.empty();
        }

        @Override
        public void signedIn(Session session) {}

        @Override
        public void renewed(Lease lease) {}
    }
}
