package dev.fileswarm.tracker.swarm;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.protocol.name.PeerName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Chooses the holders that should connect to the machine of one download. Takes the time as an argument. Thread-safe. */
@NullMarked
final class DialBackChoice {
    /** Agents announce their progress every 3 seconds. */
    static final Duration STALL = Duration.ofSeconds(4);

    static final int MAX_AT_ONCE = 4;

    /** A download that progresses with this many holders needs no more. */
    static final int MAX_WITHOUT_STALL = 16;

    record Candidate(PeerName name, boolean closed, boolean complete) {}

    @GuardedBy("this")
    private final Set<PeerName> asked = new HashSet<>();

    @GuardedBy("this")
    private int lastHeld;

    @GuardedBy("this")
    private Instant stallsAt;

    DialBackChoice(Instant now) {
        this.stallsAt = now.plus(STALL);
    }

    /**
     * @param holders in random order, so that repeated requests reach all of them
     * @param isClosed whether the downloader is closed too
     * @param held the chunks that the downloader has announced; empty if the sample of holders does not tell
     */
    synchronized List<PeerName> choose(List<Candidate> holders, boolean isClosed, OptionalInt held, Instant now) {
        boolean hasOpenHolder = holders.stream().anyMatch(holder -> !holder.closed());
        boolean mayProgress = held.isPresent() ? held.getAsInt() != lastHeld : hasOpenHolder;
        boolean isStalled = !mayProgress && !now.isBefore(stallsAt);
        if (mayProgress || isStalled) stallsAt = now.plus(STALL);
        lastHeld = held.orElse(lastHeld);

        // An event or a link may have been lost, or a holder may be open to the tracker only.
        if (isStalled) return names(holders.stream().filter(holder -> holder.closed() || holder.complete()));
        if ((isClosed && hasOpenHolder) || asked.size() >= MAX_WITHOUT_STALL) return List.of();

        Set<PeerName> earlier = asked;
        List<PeerName> chosen =
                names(holders.stream().filter(holder -> holder.closed() && !earlier.contains(holder.name())));
        asked.addAll(chosen);
        return chosen;
    }

    private static List<PeerName> names(Stream<Candidate> holders) {
        return holders.sorted(Comparator.comparing(holder -> !holder.complete()))
                .limit(MAX_AT_ONCE)
                .map(Candidate::name)
                .toList();
    }
}
