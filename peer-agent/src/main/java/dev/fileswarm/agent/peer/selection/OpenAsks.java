package dev.fileswarm.agent.peer.selection;

import dev.fileswarm.protocol.content.BlockRun;
import java.util.ArrayList;
import java.util.List;

/** Opens and closes requests, which their peer and their chunk both know of. */
final class OpenAsks {
    private final ChunkBoard board;
    private final AskPace pace;
    private final List<Step> withdrawn = new ArrayList<>();
    private long last;

    OpenAsks(ChunkBoard board, AskPace pace) {
        this.board = board;
        this.pace = pace;
    }

    /** Blocks that the next request to the peer may have; 0 if it shall not be asked now. */
    int roomBlocks(PeerQueue peer, long nowNanos) {
        return pace.roomBlocks(peer, nowNanos);
    }

    /** Whether the limit lets the run be asked for now. Who is told so has to ask for it. */
    boolean admit(BegunChunk chunk, BlockRun run, long nowNanos) {
        boolean isAdmitted = pace.take(chunk.bytesBetween(run.firstBlock(), run.endBlock()), nowNanos);
        if (!isAdmitted) board.settle(chunk); // it may have been begun for this
        return isAdmitted;
    }

    /** @param original what it repeats the end of; null for a request of its own */
    Step ask(PeerQueue peer, BegunChunk chunk, BlockRun run, OpenAsk original, long nowNanos) {
        OpenAsk ask = new OpenAsk(++last, peer, chunk, run, original);
        chunk.asked(ask);
        peer.asked(ask, nowNanos);
        board.settle(chunk);
        return new Step.Ask(peer.name, ask.number, run);
    }

    /** The request is over, however it ended. */
    void close(OpenAsk ask) {
        pace.giveBack(ask.owedBytes());
        ask.peer.ended(ask);
        ask.chunk.ended(ask);
        board.settle(ask.chunk);
    }

    /** Closes the request; its peer is told with what is taken next. */
    void withdraw(OpenAsk ask) {
        withdrawn.add(new Step.Withdraw(ask.peer.name, ask.number));
        close(ask);
    }

    List<Step> takeWithdrawn() {
        List<Step> steps = new ArrayList<>(withdrawn);
        withdrawn.clear();
        return steps;
    }
}
