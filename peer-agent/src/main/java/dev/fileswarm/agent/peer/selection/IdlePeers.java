package dev.fileswarm.agent.peer.selection;

import java.util.Collection;
import java.util.List;

/** Has those with nothing free left to give asked for what others would give later, besides them. */
final class IdlePeers {
    private static final long TAKEOVER_PAUSE_NANOS = 100_000_000L;

    /** While others still have something free to give, what one peer owes is asked from another only to gain so much. */
    private static final double LEAD_SECONDS = 3;

    private final Collection<PeerQueue> peers;
    private final ChunkBoard board;
    private final OpenAsks asks;

    /** @param peers all that have joined, as they come and go */
    IdlePeers(Collection<PeerQueue> peers, ChunkBoard board, OpenAsks asks) {
        this.peers = peers;
        this.board = board;
        this.asks = asks;
    }

    void next(long nowNanos, List<Step> steps) {
        // those who have given something go first: of the others any may be one who never does
        repeat(true, nowNanos, steps);
        repeat(false, nowNanos, steps);
    }

    private boolean isIdle(PeerQueue peer, long nowNanos) {
        return !peer.isDoubtful(nowNanos)
                && peer.nothingFoundAt == board.supply()
                && peer.nextTakeoverNanos - nowNanos <= 0;
    }

    private void repeat(boolean hasGiven, long nowNanos, List<Step> steps) {
        for (PeerQueue peer : peers) {
            if (peer.hasGiven() == hasGiven && isIdle(peer, nowNanos)) repeatAt(peer, nowNanos, steps);
        }
    }

    private void repeatAt(PeerQueue idle, long nowNanos, List<Step> steps) {
        int maxBlocks = asks.roomBlocks(idle, nowNanos);
        // what the only holder suggests is to come from it, whoever else claimed to hold it
        double leadSeconds = idle.isLed() || board.isNothingFree() ? 0 : LEAD_SECONDS;
        long copies = idle.asks.values().stream().filter(OpenAsk::isCopy).count();
        while (maxBlocks > 0 && copies < EndGame.MAX_COPIES) {
            EndGame endGame = new EndGame(idle, maxBlocks, board.hasPriorities(), leadSeconds, nowNanos);
            endGame.consider(peers);
            OpenAsk original = endGame.original();
            if (original == null || !idle.hasGiven() && hasProvenGiver(original, nowNanos)) {
                idle.nextTakeoverNanos = nowNanos + TAKEOVER_PAUSE_NANOS;
                return;
            }
            if (!asks.admit(original.chunk, endGame.run(), nowNanos)) return;
            OpenAsk copy = original.copy();
            if (copy != null) { // that peer has not shown yet that it gives anything: let a third do it
                copy.peer.doubted();
                takeBack(copy, steps);
            }
            steps.add(asks.ask(idle, original.chunk, endGame.run(), original, nowNanos));
            maxBlocks = asks.roomBlocks(idle, nowNanos);
            copies++;
        }
    }

    private boolean hasProvenGiver(OpenAsk ask, long nowNanos) {
        return peers.stream()
                .anyMatch(peer -> peer.hasGiven()
                        && peer != ask.peer
                        && !peer.isDoubtful(nowNanos)
                        && peer.mayBeAskedFor(ask.chunk.rank));
    }

    private void takeBack(OpenAsk ask, List<Step> steps) {
        steps.add(new Step.Withdraw(ask.peer.name, ask.number));
        asks.close(ask);
    }
}
