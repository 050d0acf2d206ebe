package dev.fileswarm.agent.tracker.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TestSigner;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The loops that talk to the tracker survive an unexpected error. */
class FailingLoopsTest {
    private static final PeerName ALICE = new PeerName("alice");

    @AutoClose
    private final FakeTracker tracker;

    @AutoClose
    private final TrackerClient client;

    private final AtomicInteger calls = new AtomicInteger();

    FailingLoopsTest() throws IOException {
        tracker = FakeTracker.start();
        client = new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())),
                TrackerProxy.DIRECT,
                CallPolicy.QUICK,
                RetryListener.NONE);
    }

    @Test
    void aFailedRoundIsRepeated() throws InterruptedException {
        TrackerLoop loop = new TrackerLoop("failing rounds", Duration.ofDays(1), new Semaphore(0), this::failOnce);
        loop.start();
        try {
            await().until(() -> calls.get() == 2);
        } finally {
            loop.stop();
        }
    }

    @Test
    void thePresenceContinues() {
        Presence.Identity identity =
                new Presence.Identity(ALICE, TestSigner.fresh(), SignOn.ListenPorts.NONE, List::of, null);
        try (Presence presence = Presence.start(client, identity, 1, failingListener())) {
            await().until(() -> calls.get() > 0);
            presence.check();

            await().until(() -> calls.get() > 1);
        }
    }

    @Test
    void aFailingListenerDoesNotSilenceTheNext() {
        new PresenceListeners(failingListener(), failingListener()).settled();

        assertThat(calls).hasValue(2);
    }

    @Test
    void theEventFeedContinues() throws TrackerException {
        client.useToken(new SignOn(client, TestSigner.fresh(), null)
                .register(ALICE, SignOn.ListenPorts.NONE, null)
                .token());
        try (EventFeed feed = EventFeed.start(client)) {
            feed.listen(_ -> failOnce());
            feed.wake();
            await().until(() -> calls.get() > 0);
            tracker.emitOnline("bob");

            await().until(() -> calls.get() > 1);
        }
    }

    private PresenceListener failingListener() {
        return new PresenceListener() {
            @Override
            public void settled() {
                failOnce();
            }
        };
    }

    private void failOnce() {
        if (calls.incrementAndGet() == 1) throw new StackOverflowError();
    }
}
