package dev.fileswarm.agent.download.byid;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Decides which peer is asked for which of some small files. Pure, and not thread-safe.
 *
 * <p>A peer counts as having every file until it says otherwise. It is asked for the files that the fewest peers have, so an author sends
 * each file once, and the other members pass it on. Each batch begins at a random file, so that members seldom ask the author for the same ones.
 *
 * @param <P> a peer
 */
final class Batches<P> {
    private static final int MAX_BATCH_FILES = 256;
    private static final long BATCH_BYTES = 1 << 20;

    /** A peer gets a further batch while it owes less than this, or only one. More would let members ask the author for the same files. */
    private static final long MAX_OWED_BYTES = 4 << 20;

    private static final class PeerState {
        final BitSet lacking = new BitSet();

        /** The files that it has failed to deliver, whatever it lists. */
        final BitSet failed = new BitSet();

        boolean isUnlisted;
        int owedBatches;
        long owedBytes;
    }

    private final long[] sizes;
    private final BitSet pending = new BitSet();
    private final Map<P, PeerState> peers = new HashMap<>();
    private final IntUnaryOperator chance;
    private int owedBatches;

    /** Takes the size of each file, and a source of random numbers below a bound. */
    Batches(long[] sizes, IntUnaryOperator chance) {
        this.sizes = sizes;
        this.chance = chance;
        pending.set(0, sizes.length);
    }

    /** Returns false if the peer is known. */
    boolean join(P peer) {
        return peers.putIfAbsent(peer, new PeerState()) == null;
    }

    /** The peer is asked for no file until it has {@linkplain #lists listed} some. One that has gone offline unnoticed then delays none. */
    void awaitList(P peer) {
        stateOf(peer).isUnlisted = true;
        stateOf(peer).lacking.set(0, sizes.length);
    }

    /** The peer is asked no more. */
    void leave(P peer) {
        stateOf(peer).isUnlisted = false;
        lacks(peer, 0, sizes.length);
    }

    /** Takes the next files for a peer, by their numbers. None if it has to wait. */
    int[] take(P peer) {
        PeerState state = stateOf(peer);
        if (state.owedBatches > 1 && state.owedBytes >= MAX_OWED_BYTES) return new int[0];
        BitSet candidates = rarestOf(state);
        IntStream.Builder batch = IntStream.builder();
        long bytes = 0;
        int skipped = peers.size() == 1 || candidates.isEmpty() ? 0 : chance.applyAsInt(candidates.cardinality());
        int file = candidates.stream().skip(skipped).findFirst().orElse(-1);
        for (int count = 0; file >= 0 && count < MAX_BATCH_FILES && bytes < BATCH_BYTES; count++) {
            batch.add(file);
            pending.clear(file);
            bytes += sizes[file];
            file = candidates.nextSetBit(file + 1);
        }
        if (bytes > 0) {
            owedBatches++;
            state.owedBatches++;
            state.owedBytes += bytes;
        }
        return batch.build().toArray();
    }

    private BitSet rarestOf(PeerState state) {
        BitSet available = (BitSet) pending.clone();
        available.andNot(state.lacking);
        if (peers.size() == 1) return available;
        int[] lackers = new int[sizes.length];
        for (PeerState other : peers.values()) other.lacking.stream().forEach(file -> lackers[file]++);
        int most = available.stream().map(file -> lackers[file]).max().orElse(0);
        BitSet rarest = new BitSet();
        available.stream().filter(file -> lackers[file] == most).forEach(rarest::set);
        return rarest;
    }

    /** Ends a batch. The files that have not arrived can be taken again. */
    void end(P peer, int[] batch, IntPredicate hasArrived) {
        PeerState state = stateOf(peer);
        owedBatches--;
        state.owedBatches--;
        for (int file : batch) {
            state.owedBytes -= sizes[file];
            if (!hasArrived.test(file)) pending.set(file);
        }
    }

    /** Records what a peer says about a file now. */
    void lists(P peer, int file, boolean isHeld) {
        PeerState state = stateOf(peer);
        state.isUnlisted = false;
        state.lacking.set(file, !isHeld || state.failed.get(file));
    }

    /** The peer will not deliver these files. */
    void lacks(P peer, int fromFile, int toFile) {
        stateOf(peer).failed.set(fromFile, toFile);
        stateOf(peer).lacking.set(fromFile, toFile);
    }

    /** The files that are not in any running request. */
    int[] pending() {
        return pending.stream().toArray();
    }

    /** The same, as far as a peer has lacked them, and may have got them since. */
    int[] worthListing(P peer) {
        PeerState state = stateOf(peer);
        return pending.stream()
                .filter(file -> state.lacking.get(file) && !state.failed.get(file))
                .toArray();
    }

    /** Whether all requests have ended, and every peer lacks every pending file. */
    boolean isExhausted() {
        return owedBatches == 0
                && peers.values().stream()
                        .allMatch(state ->
                                pending.stream().allMatch(file -> !state.isUnlisted && state.lacking.get(file)));
    }

    private PeerState stateOf(P peer) {
        return Objects.requireNonNull(peers.get(peer));
    }
}
