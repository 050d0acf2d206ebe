package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.artifact.PublishedVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** The {@link Artifacts} of several homes at one fake tracker. */
final class ArtifactAgents {
    static final ContentId BODY = ContentId.parse("b".repeat(64) + "-16384");

    private static final CallPolicy ONE_TRY =
            new CallPolicy(1, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(30), Duration.ofSeconds(30));

    private final Path homes;
    private final FakeTracker tracker = FakeTracker.start();
    private final List<AutoCloseable> opened = new ArrayList<>();

    ArtifactAgents(Path homes) throws IOException {
        this.homes = homes;
    }

    FakeTracker tracker() {
        return tracker;
    }

    Artifacts agent(String name) throws IOException {
        return agent(name, TestSigner.fresh(), name);
    }

    Artifacts agent(String name, TestSigner signer, String home) throws IOException {
        TrackerClient client = client();
        opened.add(client);
        PeerName self = new PeerName(name);
        client.useToken(new SignOn(client, signer, null)
                .register(self, SignOn.ListenPorts.NONE, null)
                .token());
        Catalogue catalogue = Catalogue.open(homes.resolve(home));
        opened.add(catalogue);
        return new Artifacts(
                client,
                FakeTracker.TRACKER_ID,
                self,
                signer,
                knownPeers(home),
                Map.of(),
                catalogue,
                new Grants(client.artifacts(), signer.key(), catalogue),
                Clock.system());
    }

    TrackerClient client() {
        return new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())), TrackerProxy.DIRECT, ONE_TRY, RetryListener.NONE);
    }

    KnownPeers knownPeers(String home) {
        return new KnownPeers(homes.resolve(home).resolve("known_peers"));
    }

    void closeAgents() throws Exception {
        for (AutoCloseable part : opened) part.close();
        opened.clear();
    }

    void stop() throws Exception {
        closeAgents();
        tracker.close();
    }

    static PublishedVersion push(Artifacts agent, String target, int seed, Strategy strategy)
            throws AgentException, IOException {
        return agent.moves()
                .publish(
                        PushTarget.parse(target).withStrategy(strategy),
                        null,
                        new VersionDraft(tree(seed), BODY, 9, 1, "", Map.of()),
                        _ -> {});
    }

    static TreeId tree(int seed) {
        return TreeId.parse("tree-%064x-100".formatted(seed));
    }

    static AgentException assertFails(AgentException.Kind kind, String code, ThrowingCallable call) {
        AgentException failure = catchThrowableOfType(AgentException.class, call);
        assertThat(failure)
                .isNotNull()
                .extracting(AgentException::kind, AgentException::code)
                .containsExactly(kind, code);
        return failure;
    }
}
