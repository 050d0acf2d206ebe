package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.name.PeerName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Decides for a holder of everything which chunks to suggest to whom, so that each chunk leaves it once before any leaves it
 * twice: what others can give each other already is not worth the only holder's line. A few chunks are under way at a time (see
 * {@link CopyWindow}), each to another follower where there are enough of them; the others wait. One that does not come to hold
 * what was suggested in time loses it to others. When all is out, or nobody is there to pass anything on to, everybody may ask for
 * what it likes.
 *
 * <p>Pure and not thread-safe.
 */
public final class FirstCopies {
    /** How long a remote holder suggests nothing after a follower has got a new chunk elsewhere. */
    private static final long YIELD_NANOS = 2_000_000_000L;

    private final ChunkOrder order;
    private final boolean isRemote;
    private final int[] holders;
    /** How many are to get each chunk. */
    private final int[] openAt;

    private final Map<PeerName, CopyTaker> takers = new LinkedHashMap<>();
    private final ArrayDeque<Integer> returned = new ArrayDeque<>();
    private final CopyWindow copyWindow = new CopyWindow();
    private long turns;
    private int nextRank;
    private boolean isOver;
    private OptionalLong suppliedElsewhereNanos = OptionalLong.empty();

    /** To be told to a peer. */
    public sealed interface Hint {
        PeerName peer();

        /** To ask for these, and what was suggested before, alone; where there are none, to wait. */
        record Suggest(PeerName peer, List<ChunkIndex> chunks) implements Hint {}

        /** To ask for what it likes. */
        record SetFree(PeerName peer) implements Hint {}
    }

    public FirstCopies(int chunkCount, long seed) {
        this(chunkCount, ChunkOrder.shuffled(chunkCount, seed), /* isRemote= */ false);
    }

    /** For followers that fetch {@link FetchOrder#FRONT_FIRST}. */
    public static FirstCopies frontFirst(int chunkCount, long seed) {
        return new FirstCopies(chunkCount, ChunkOrder.shuffledInWindows(chunkCount, seed), /* isRemote= */ false);
    }

    /**
     * For a holder that reads from a bucket. It leads even one follower, in the order of the file, so that each object is read once whatever
     * the size of the cache. It suggests nothing while another holder supplies the followers.
     */
    public static FirstCopies ofRemote(int chunkCount) {
        return new FirstCopies(chunkCount, ChunkOrder.inFileOrder(chunkCount), /* isRemote= */ true);
    }

    private FirstCopies(int chunkCount, ChunkOrder order, boolean isRemote) {
        this.order = order;
        this.isRemote = isRemote;
        this.holders = new int[chunkCount];
        this.openAt = new int[chunkCount];
    }

    /** Whether so many followers are led. */
    public boolean leads(int followers) {
        return followers >= (isRemote ? 1 : 2);
    }

    public void join(PeerName peer, long nowNanos) {
        takers.putIfAbsent(peer, new CopyTaker(holders.length, nowNanos));
    }

    public void leave(PeerName peer) {
        CopyTaker taker = takers.remove(peer);
        if (taker == null) return;
        taker.held.indexes().forEach(chunk -> holders[chunk]--);
        taker.open.keySet().forEach(this::giveBack);
    }

    /** What the peer holds; replaces what was known. */
    public void holds(PeerName peer, ChunkSet chunks, long nowNanos) {
        CopyTaker taker = takers.get(peer);
        if (taker == null) return;
        for (int chunk : taker.held.indexes().toArray()) {
            if (chunks.contains(new ChunkIndex(chunk))) continue;
            taker.held.remove(new ChunkIndex(chunk));
            holders[chunk]--;
        }
        holdsMore(peer, chunks.indexes().mapToObj(ChunkIndex::new).toList(), nowNanos);
    }

    public void holdsMore(PeerName peer, Iterable<ChunkIndex> chunks, long nowNanos) {
        CopyTaker taker = takers.get(peer);
        if (taker == null) return;
        for (ChunkIndex chunk : chunks) {
            if (taker.held.contains(chunk)) continue;
            taker.held.add(chunk);
            holders[chunk.value()]++;
            if (isRemote
                    && chunk.value() >= nextRank
                    && holders[chunk.value()] == 1
                    && !taker.hasAskedFor(chunk.value())) suppliedElsewhereNanos = OptionalLong.of(nowNanos);
            if (!taker.open.containsKey(chunk.value())) continue;
            openAt[chunk.value()]--;
            copyWindow.came(taker.came(chunk.value(), nowNanos), nowNanos);
        }
    }

    /** The peer asks for blocks of the chunk, whoever suggested it. */
    public void asked(PeerName peer, ChunkIndex chunk, long nowNanos) {
        CopyTaker taker = takers.get(peer);
        if (taker == null || isOver || taker.isReleased() || taker.held.contains(chunk)) return;
        if (taker.asked(chunk.value(), nowNanos)) openAt[chunk.value()]++;
    }

    /** What to tell now. */
    public List<Hint> next(long nowNanos) {
        if (isOver) return List.of();
        if (isRemote)
            takers.values()
                    .forEach(taker -> taker.releaseIfUninterested(nowNanos).forEach(this::giveBack));
        List<CopyTaker> wanting = takers.values().stream()
                .filter(taker -> !taker.held.isComplete() && !taker.isReleased())
                .toList();
        if (!leads(wanting.size())) return setFree();
        wanting.forEach(taker -> taker.takeLate(nowNanos).forEach(this::giveBack));
        boolean yields =
                suppliedElsewhereNanos.isPresent() && nowNanos - suppliedElsewhereNanos.getAsLong() < YIELD_NANOS;
        boolean isAllOut = !yields && !suggest(wanting, nowNanos);
        if (isAllOut && wanting.stream().allMatch(this::awaitsNoFirstCopy)) {
            isOver = true;
            return setFree();
        }
        List<Hint> hints = new ArrayList<>();
        takers.forEach((name, taker) -> {
            if (taker.isReleased()) {
                if (taker.setFree()) hints.add(new Hint.SetFree(name));
                return;
            }
            // A follower that waits for the bucket must not take the silence for the end of the leading.
            boolean isTold = !taker.held.isComplete()
                    && (taker.isToBeTold(nowNanos) || isRemote && taker.isReminderDue(nowNanos));
            if (isTold) hints.add(new Hint.Suggest(name, taker.tell(nowNanos)));
        });
        return hints;
    }

    /** A chunk each in turn, first to those with the fewest. @return whether any chunk is left */
    private boolean suggest(List<CopyTaker> wanting, long nowNanos) {
        int room = copyWindow.size(nowNanos);
        for (CopyTaker taker : wanting) room -= taker.underWay(copyWindow, nowNanos);
        if (room <= 0) return true;
        PriorityQueue<CopyTaker> hungry = new PriorityQueue<>(CopyTaker.HUNGRIEST_FIRST);
        wanting.stream().filter(CopyTaker::isHungry).forEach(hungry::add);
        for (; room > 0 && !hungry.isEmpty(); room--) {
            int chunk = nextFresh();
            if (chunk < 0) {
                suggestNeglected(wanting, hungry, nowNanos);
                return false;
            }
            CopyTaker taker = hungry.poll();
            suggest(chunk, taker, nowNanos);
            if (taker.isHungry()) hungry.add(taker);
        }
        return true;
    }

    /** Nothing else is left: all would wait for those who do not fetch what they were to get. */
    private void suggestNeglected(List<CopyTaker> wanting, PriorityQueue<CopyTaker> hungry, long nowNanos) {
        Set<Integer> neglected = new LinkedHashSet<>();
        Set<Integer> fetched = new HashSet<>();
        for (CopyTaker taker : wanting) {
            taker.open.forEach((chunk, open) -> {
                boolean isFetched = copyWindow.isUnderWay(open.sinceNanos, open.isAsked, nowNanos);
                (isFetched ? fetched : neglected).add(chunk);
            });
        }
        for (int chunk : neglected) {
            if (holders[chunk] > 0 || fetched.contains(chunk)) continue;
            hungry.stream()
                    .filter(taker -> !taker.open.containsKey(chunk))
                    .min(CopyTaker.HUNGRIEST_FIRST)
                    .ifPresent(taker -> suggest(chunk, taker, nowNanos));
        }
    }

    private void suggest(int chunk, CopyTaker taker, long nowNanos) {
        openAt[chunk]++;
        taker.suggest(chunk, ++turns, nowNanos);
    }

    private boolean awaitsNoFirstCopy(CopyTaker taker) {
        return taker.open.keySet().stream().allMatch(chunk -> holders[chunk] > 0);
    }

    private int nextFresh() {
        while (true) {
            Integer chunk = returned.poll();
            if (chunk == null) {
                if (nextRank == holders.length) return -1;
                chunk = order.chunkAt(nextRank++);
            }
            if (holders[chunk] == 0 && openAt[chunk] == 0) return chunk;
        }
    }

    private void giveBack(int chunk) {
        openAt[chunk]--;
        returned.add(chunk);
    }

    private List<Hint> setFree() {
        List<Hint> hints = new ArrayList<>();
        takers.forEach((name, taker) -> {
            if (taker.setFree()) hints.add(new Hint.SetFree(name));
        });
        return hints;
    }
}
