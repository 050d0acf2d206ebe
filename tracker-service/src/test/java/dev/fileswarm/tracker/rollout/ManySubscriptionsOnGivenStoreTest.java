package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.OnGivenStore;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.peer.Membership;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** More subscriptions than fit one document of MongoDB. The embedded store has no such limit. */
@OnGivenStore
class ManySubscriptionsOnGivenStoreTest extends RolloutFixture {
    private static final int MEMBERS = 120;
    private static final int SUBSCRIPTIONS_PER_MEMBER = 1_000;

    /** On a shared tracker, these subscriptions would slow down other tests' lists, and their sweeps would remove them. */
    @AutoClose
    private static TestTracker tracker;

    @BeforeAll
    static void startTracker() {
        tracker = TestTracker.startOnGivenStore(Map.of());
    }

    @Override
    TestTracker tracker() {
        return tracker;
    }

    @Test
    void rollouts_are_listed_when_the_subscriptions_exceed_16_mib() {
        subscriber("web");
        start(1, Map.of());
        SubscriptionStore store = tracker().bean(SubscriptionStore.class);
        List<Membership> members = IntStream.range(0, MEMBERS)
                .mapToObj(_ -> new Membership(new PeerName(TestPeer.freshName("many")), Instant.EPOCH))
                .toList();

        members.forEach(member -> store.save(SubscriptionsDocument.of(member, subscriptionsOf(member))));

        assertThat(ann.api()
                        .get("/api/v1/rollouts?limit=1000")
                        .is(200)
                        .json()
                        .path("items")
                        .findValuesAsString("owner"))
                .contains(ann.name());
    }

    private static List<Subscription> subscriptionsOf(Membership member) {
        return IntStream.range(0, SUBSCRIPTIONS_PER_MEMBER)
                .mapToObj(i -> new Subscription(member.name(), "%064d".formatted(i), "t".repeat(64)))
                .toList();
    }
}
