package dev.fileswarm.agent.tracker.presence;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.time.ChangeSignal;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.event.FeedEvent;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The artifacts whose rollouts the event stream reports, and the threads that wait for those events. Changing the artifacts reopens
 * the stream, so one stays for a while after its last watch, for the next push. Thread-safe.
 */
@NullMarked
public final class RolloutWatches {
    static final Duration LINGER = Duration.ofMinutes(10);

    /** Keeps the request line short. Watches of further artifacts get no events. */
    static final int MAX_ARTIFACTS = 32;

    private final LongSupplier nanos;
    private final Runnable onArtifactsChanged;

    @GuardedBy("this")
    private final Map<ArtifactId, Entry> entries = new HashMap<>();

    private static final class Entry {
        private final ChangeSignal changes = new ChangeSignal();
        private volatile boolean isStreaming;
        private volatile @Nullable Rollout announced;
        private volatile FeedEvent.@Nullable Changed change;
        private int watches;
        private long releasedNanos;
    }

    RolloutWatches(LongSupplier nanos, Runnable onArtifactsChanged) {
        this.nanos = nanos;
        this.onArtifactsChanged = onArtifactsChanged;
    }

    /** For a process without an event stream. */
    public static RolloutWatches withoutStream() {
        return new RolloutWatches(System::nanoTime, () -> {});
    }

    public Handle watch(PeerName owner, ArtifactName name) {
        Handle handle = new Handle(acquire(new ArtifactId(owner, name)));
        onArtifactsChanged.run();
        return handle;
    }

    private synchronized Entry acquire(ArtifactId artifact) {
        Entry entry = entries.get(artifact);
        if (entry == null) {
            entry = new Entry();
            if (entries.size() == MAX_ARTIFACTS) entries.values().removeIf(other -> other.watches == 0);
            if (entries.size() < MAX_ARTIFACTS) entries.put(artifact, entry);
        }
        entry.watches++;
        return entry;
    }

    private synchronized void release(Entry entry) {
        entry.watches--;
        entry.releasedNanos = nanos.getAsLong();
    }

    /** What the stream should watch now. */
    synchronized Set<ArtifactId> artifacts() {
        entries.values()
                .removeIf(entry -> entry.watches == 0 && nanos.getAsLong() - entry.releasedNanos > LINGER.toNanos());
        return Set.copyOf(entries.keySet());
    }

    synchronized void changed(FeedEvent.RolloutChanged event) {
        Entry entry = entries.get(new ArtifactId(event.owner(), event.name()));
        if (entry == null) return;
        entry.isStreaming = true;
        entry.announced = event.rollout();
        entry.changes.signal();
    }

    synchronized void changed(FeedEvent.Changed event) {
        Entry entry = entries.get(new ArtifactId(
                event.tag().version().owner(), event.tag().version().name()));
        if (entry == null) return;
        entry.change = event;
        entry.changes.signal();
    }

    synchronized void streamEnded() {
        entries.values().forEach(entry -> entry.isStreaming = false);
    }

    /** One thread's watch of an artifact. */
    public final class Handle implements AutoCloseable {
        private final Entry entry;
        private long seen;
        private FeedEvent.@Nullable Changed taken;

        private Handle(Entry entry) {
            this.entry = entry;
            this.seen = entry.changes.count();
            this.taken = entry.change;
        }

        /** Whether the current stream has sent an event for the artifact, as a tracker does when a stream opens. */
        public boolean isStreaming() {
            return entry.isStreaming;
        }

        /** Returns whether an event has come since the last call, and waits for one up to the timeout. */
        public boolean await(Duration timeout) throws InterruptedException {
            long before = seen;
            seen = entry.changes.await(seen, timeout);
            return seen != before;
        }

        /** The rollout in the last event, of any tag. It may be outdated. */
        public Optional<Rollout> announced() {
            return Optional.ofNullable(entry.announced);
        }

        /** The last change that the tracker has sent, of any tag, unless an earlier call has returned it. */
        public Optional<FeedEvent.Changed> takeChange() {
            FeedEvent.Changed former = taken;
            taken = entry.change;
            return Optional.ofNullable(taken).filter(change -> !change.equals(former));
        }

        @Override
        public void close() {
            release(entry);
        }
    }
}
