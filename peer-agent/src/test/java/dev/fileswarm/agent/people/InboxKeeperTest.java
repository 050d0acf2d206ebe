package dev.fileswarm.agent.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.PeerName;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InboxKeeperTest {
    @Test
    void aMessageIsTakenOnceDespiteAnUnexpectedError(@TempDir Path folder) throws Exception {
        PeerName ben = new PeerName("ben");
        AtomicBoolean failsOnce = new AtomicBoolean(true);
        AgentLog log = new AgentLog(_ -> {
            if (failsOnce.getAndSet(false)) throw new IllegalStateException("unexpected");
        });
        try (FakeTracker tracker = FakeTracker.start();
                TrackerClient client = new TrackerClient(
                        List.of(TrackerAddress.parse(tracker.url())),
                        TrackerProxy.DIRECT,
                        CallPolicy.QUICK,
                        RetryListener.NONE);
                Catalogue catalogue = Catalogue.open(folder)) {
            client.useToken(new SignOn(client, TestSigner.fresh(), null)
                    .register(ben, SignOn.ListenPorts.NONE, null)
                    .token());
            Notices notices = new Notices(catalogue, Clock.system());
            BlockList blocks = new BlockList(catalogue, client.people(), ben, Clock.system());
            tracker.people.deliver("anna", "ben", "hello", false);

            try (InboxKeeper inbox = new InboxKeeper(client.people(), catalogue, notices, log, blocks)) {
                inbox.start();
                inbox.wake();
                await().until(() -> !failsOnce.get());
                inbox.wake();

                await().until(() -> tracker.people.waiting("ben") == 0);
                assertThat(notices.unread()).hasSize(1);
            }
        }
    }
}
