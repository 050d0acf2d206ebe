package dev.fileswarm.agent.tracker.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinAgainTest {
    @Test
    void everyCurrentSecretIsTried() throws IOException {
        PeerName alice = new PeerName("alice");
        List<String> secrets = new ArrayList<>(List.of("former"));
        try (FakeTracker tracker = FakeTracker.start().closed("current");
                TrackerClient client = new TrackerClient(
                        List.of(TrackerAddress.parse(tracker.url())),
                        TrackerProxy.DIRECT,
                        CallPolicy.QUICK,
                        RetryListener.NONE)) {
            PresenceCalls calls = new TrackerPresenceCalls(
                    client,
                    new Presence.Identity(alice, TestSigner.fresh(), SignOn.ListenPorts.NONE, () -> secrets, null));
            assertThatThrownBy(calls::signIn).hasFieldOrPropertyWithValue("code", "join-secret-wrong");

            secrets.add("current");

            assertThat(calls.signIn().name()).isEqualTo(alice);
        }
    }
}
