package dev.fileswarm.agent.swarm.download.engine;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.time.Backoff;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Peers that gave what was wrong, which later downloads do not ask either: for ten minutes after the first time, twice as long
 * after each further one, a day at most. A good peer may have a bad disk, so nobody stays on it for ever; and it may have one
 * file that changed unseen, so that only who gave wrong bytes of a second content meanwhile is not asked for any. Thread-safe.
 */
public final class BlameList {
    static final Duration FIRST = Duration.ofMinutes(10);
    static final Duration LONGEST = Duration.ofDays(1);
    static final int MAX_PEERS = 1_000;

    private final LongSupplier nanos;
    private final LinkedHashMap<PeerName, Blame> blames = new LinkedHashMap<>(); // guarded by this; the latest last

    /** @param isForAll whether it counts for all contents, not only for this one */
    private record Blame(String why, ContentId content, boolean isForAll, int times, long untilNanos) {
        boolean isFor(ContentId wanted) {
            return isForAll || content.equals(wanted);
        }
    }

    /** @param nanos a clock that never goes back */
    public BlameList(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param content what it gave wrong bytes or hashes of */
    public synchronized void add(PeerName peer, ContentId content, String why) {
        long nowNanos = nanos.getAsLong();
        Blame former = blames.remove(peer);
        int times = former == null ? 1 : former.times + 1;
        boolean isForAll =
                former != null && nowNanos - former.untilNanos < 0 && (former.isForAll || !former.isFor(content));
        long lastsNanos = new Backoff(FIRST, LONGEST).ceiling(times - 1).toNanos();
        blames.put(peer, new Blame(why, content, isForAll, times, nowNanos + lastsNanos));
        if (blames.size() > MAX_PEERS) blames.pollFirstEntry();
    }

    /** For how long the peer is not to be asked for a content, and what it did; empty where it may be asked. */
    public synchronized Optional<String> whyNot(PeerName peer, ContentId content) {
        Blame blame = blames.get(peer);
        if (blame == null) return Optional.empty();
        long leftNanos = blame.untilNanos - nanos.getAsLong();
        if (leftNanos > 0) {
            return blame.isFor(content)
                    ? Optional.of("for " + text(leftNanos) + ": in an earlier download it " + blame.why)
                    : Optional.empty();
        }
        if (leftNanos <= -LONGEST.toNanos()) blames.remove(peer); // has been good for long enough to start afresh
        return Optional.empty();
    }

    /** Rounded up, so that it is over when it was said to be. */
    private static String text(long leftNanos) {
        long minutes = Duration.ofNanos(leftNanos - 1).toMinutes() + 1;
        return minutes <= 120 ? Count.of(minutes, "minute") : Count.of((minutes + 59) / 60, "hour");
    }
}
