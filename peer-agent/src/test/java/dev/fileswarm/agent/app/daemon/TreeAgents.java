package dev.fileswarm.agent.app.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.folder.served.CacheBudget;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A publisher and a receiver of trees: real agents on loopback, at a fake tracker. */
public final class TreeAgents implements AutoCloseable {
    public static final AgentListener NOBODY = _ -> {};

    public final FakeTracker tracker = FakeTracker.start();
    private final Path folder;
    private final Map<String, TestAgent> running = new HashMap<>();
    private long pushCacheBytes = CacheBudget.DEFAULT_BYTES;
    private int reservedPercent;
    private Clock clock = Clock.system();

    public TreeAgents(Path folder) throws IOException {
        this.folder = folder;
    }

    /** Returns the agent of a peer, which is started unless it runs. */
    public Agent agent(String name) throws Exception {
        if (!running.containsKey(name))
            running.put(
                    name,
                    TestAgent.start(
                            home(name), name, tracker.url(), pushCacheBytes, new DiskRoom(0, reservedPercent), clock));
        return running.get(name).agent;
    }

    /** Sets {@code push-cache-size} for the agents that start from now on. */
    public void limitPushCache(long bytes) {
        pushCacheBytes = bytes;
    }

    /** Sets {@code reserved-space} for the agents that start from now on. */
    public void reserveSpace(int percent) {
        reservedPercent = percent;
    }

    /** Gives the agents that start from now on a clock that only the test advances. */
    public HandSetClock stopClock() {
        HandSetClock stopped = new HandSetClock(Instant.now());
        clock = stopped;
        return stopped;
    }

    public TestAgent running(String name) {
        return running.get(name);
    }

    public Path home(String name) {
        return folder.resolve("homes").resolve(name);
    }

    public void stop(String name) {
        running.remove(name).close();
    }

    /** Pushes as anna, however much the version has lost, and waits until the tracker knows that she holds it. */
    public PushReport push(Path source, String name) throws Exception {
        return push(PushRequest.of(source, PushTarget.parse(name))
                .allowed(List.of("deletion"))
                .build());
    }

    public PushReport push(PushRequest request) throws Exception {
        PushReport report = agent("anna").trees().push(request, NOBODY);
        awaitHolder("anna", report.version());
        return report;
    }

    public void awaitHolder(String peer, ArtifactVersion version) {
        await().until(() -> chunksHeld(peer, version.tree().index()) > 0
                && (version.size() == 0 || chunksHeld(peer, version.body()) > 0));
    }

    public int chunksHeld(String peer, ContentId content) {
        return chunksHeld(peer, content.toString());
    }

    public int chunksHeld(String peer, String content) {
        synchronized (tracker) {
            ChunkSet held = tracker.peer(peer).holdings.get(content);
            return held == null ? 0 : held.size();
        }
    }

    public static FetchRequest.Tree request(ArtifactVersion version, Path target) {
        return request(version, target, false, List.of());
    }

    /** A request that gives up after 20 s without a source. */
    public static FetchRequest.Tree request(ArtifactVersion version, Path target, boolean force, List<String> include) {
        return new FetchRequest.Tree(
                version.body().toString(),
                TreeRequest.of(version, include, List.of(), false),
                new FetchTarget(target.getParent(), target.getFileName().toString(), force),
                FetchOptions.givingUpAfter(20));
    }

    public static FetchRequest request(ArtifactVersion version, TreeRequest tree, Path target) {
        FetchRequest plain = request(version, target);
        return new FetchRequest.Tree(plain.content(), tree, plain.destination(), plain.options());
    }

    public static AgentException failureOf(ThrowingCallable call) {
        return assertThrows(AgentException.class, call::call);
    }

    @Override
    public void close() {
        running.values().forEach(TestAgent::close);
        tracker.close();
    }
}
