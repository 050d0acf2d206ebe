package dev.fileswarm.agent.app.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.bucket.archive.BucketSettings;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.folder.served.CacheBudget;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.offer.SessionKeeper;
import dev.fileswarm.agent.peer.transfer.Compression;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.subscription.FolderSettings;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.machine.Lease;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real agent that fetches, and one that offers a file, which is there only when a test says so: until then downloads run and wait.
 */
public abstract class ProviderAndAgent {
    public static final AgentListener NOBODY = event -> {};

    @TempDir
    public Path folder;

    private final Map<String, String> credentials = new ConcurrentHashMap<>();
    public FakeTracker tracker;
    public Agent provider;
    public Agent agent;
    public Path file;
    public Path into;
    public FetchRequest wanted;

    @BeforeEach
    void start() throws Exception {
        tracker = FakeTracker.start();
        into = Files.createDirectory(folder.resolve("into"));
        byte[] bytes = new byte[700_000];
        new Random(1).nextBytes(bytes);
        file = Files.write(folder.resolve("film.mkv"), bytes);
        provider = open("provider");
        provider.offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
        String content = provider.shares().getFirst().content();
        wanted = new FetchRequest.File(content, new FetchTarget(into, "film.mkv", false), FetchOptions.DEFAULT);
        provider.close();
        agent = open("agent");
        agent.goOn();
    }

    @AfterEach
    void end() throws IOException {
        provider.close();
        agent.close();
        tracker.close();
    }

    public Agent open(String name) throws Exception {
        Path home = Files.createDirectories(folder.resolve(name));
        AgentSettings settings = new AgentSettings(
                new PeerName(name),
                home,
                Map.of(),
                List::of,
                Optional.empty(),
                PortSettings.ANY_FREE,
                PortSettings.ANY_FREE,
                Optional.empty(),
                Limits.NONE,
                Compression.AUTO,
                List.of(),
                FolderSettings.DEFAULT,
                DiskRoom.withoutReserve(),
                CacheBudget.DEFAULT_BYTES,
                HistorySize.DEFAULT,
                new BucketSettings(
                        Map.of("AWS_EC2_METADATA_DISABLED", "true", "AWS_ENDPOINT_URL", "http://127.0.0.1:1"),
                        BucketSettings.MIN_CACHE_BYTES),
                TestAgent.STREAM_CACHE_BYTES,
                "test");
        TrackerClient client = new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())),
                TrackerProxy.DIRECT,
                CallPolicy.QUICK,
                (why, tries, of) -> {});
        Agent opened =
                Agent.start(settings, client, new KeptCredential(name), new AgentLog(line -> {}), Clock.system());
        opened.awaitOnline(Duration.ofSeconds(20));
        return opened;
    }

    public void restart() throws Exception {
        agent.close();
        agent = open("agent");
        agent.goOn();
    }

    /** How the one download stands. */
    public DownloadStatus now() {
        try {
            List<DownloadStatus> all = agent.downloads().list();
            assertThat(all).hasSize(1);
            return all.getFirst();
        } catch (AgentException | IOException e) {
            throw new AssertionError(e);
        }
    }

    public void awaitState(String state) {
        await().until(() -> now().state().equals(state));
    }

    public CompletableFuture<FetchReport> fetch() {
        return fetch(wanted, NOBODY);
    }

    public CompletableFuture<FetchReport> fetch(FetchRequest request, AgentListener listener) {
        CompletableFuture<FetchReport> report = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                report.complete(agent.fetch(request, listener));
            } catch (AgentException | IOException | InterruptedException e) {
                report.completeExceptionally(e);
            }
        });
        return report;
    }

    public FetchRequest impatient() {
        return new FetchRequest.File(
                wanted.content(), new FetchTarget(into, "film.mkv", false), FetchOptions.givingUpAfter(5));
    }

    /** As the file of a home keeps it, from one agent to the next. */
    private final class KeptCredential implements SessionKeeper {
        private final String name;

        KeptCredential(String name) {
            this.name = name;
        }

        @Override
        public Optional<String> credential() {
            return Optional.ofNullable(credentials.get(name));
        }

        @Override
        public void signedIn(Session session) {
            credentials.put(name, session.credential());
        }

        @Override
        public void renewed(Lease lease) {}
    }
}
